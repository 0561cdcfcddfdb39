/** The custom element `<raft-playground>`. README.md lists its attributes. */
export interface RaftPlayground extends HTMLElement {
  play(): Promise<unknown>;
  pause(): Promise<unknown>;
  /** Goes to the next stop. Returns false at the end. */
  next(): Promise<boolean>;
  /** Goes to the previous stop. Returns false at the start. */
  back(): Promise<boolean>;
  /** Plays the way to a stop, counted from 1. Fails if the story has no such stop. */
  goToStop(stop: number | "end"): Promise<{ stop: number | "end"; stops: number }>;
  /** Executes `n` events, or 1. A negative number steps back. */
  step(n?: number): Promise<unknown>;
  /** Shows the cluster at this simulated time, in microseconds. */
  seek(time: number): Promise<unknown>;
  /** Opens a scenario: its text, or a share link. */
  load(scenario: string): Promise<unknown>;
  /** Returns the simulated time, the servers and their logs. */
  state(): Promise<{ t: number; [key: string]: unknown }>;
}

declare global {
  interface HTMLElementTagNameMap {
    "raft-playground": RaftPlayground;
  }
}
