//! The function in which a program in Go has crashed. Its name tells one bug from another.

/// The starts of the packages outside Go's own library.
const HOSTS: [&str; 4] = ["github.com/", "go.etcd.io/", "k8s.io/", "google.golang.org/"];

/// The parts of functions that only report a crash.
const REPORTERS: [&str; 7] = ["zap", "capnslog", "logrus", "klog", "Panic", "runtime.", "assert"];

/// Returns the function of a frame, such as `store.(*Table).Get`, unless it only reports the crash.
pub(super) fn function(line: &str) -> Option<&str> {
    // `github.com/org/repo/store.(*Table).Get(0xc000123, …)`
    let is_frame = |word: &&str| word.starts_with("main.") || HOSTS.iter().any(|host| word.contains(host));
    let frame = line.split(' ').find(is_frame)?;
    let (name, _arguments) = frame.rsplit('/').next()?.rsplit_once('(')?;

    let is_name = name.contains('.') && !name.ends_with('.') && !line.contains("created by");
    (is_name && !REPORTERS.iter().any(|part| name.contains(part))).then_some(name)
}

/// Returns true if a heading such as `goroutine 7 [select]:` shows a goroutine that was not running. Returns `None` for
/// a line that is no such heading.
pub(super) fn is_idle(line: &str) -> Option<bool> {
    let state = line.strip_suffix("]:")?.split_once("goroutine ")?.1;
    Some(!state.contains("[running"))
}
