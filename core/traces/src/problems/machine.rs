//! The machine of a server: its disk, its memory, its files and its limits.

use super::LineContext::{Near, SameLine};
use super::{OUTSIDE, Problem, Sign, TROUBLE};

pub(super) const ROWS: &[Problem] = &[
    Problem {
        name: "32-bits",
        means: "a server meets a limit of its processor architecture",
        advice: "On 32 bits, as on older ARM systems, the store cannot grow beyond 2 GB, and some versions crash in \
            an unaligned atomic operation. Use a supported 64-bit system and build.",
        phrases: "panic: unaligned|atomic/asm_386.s|atomic/asm_arm.s|atomic.goload64|atomic.gostore64|atomic.goxadd64|\
            unaligned 64-bit atomic|atomic/64bit_arm.go|atomic.panicunaligned",
        ..OUTSIDE
    },
    Problem {
        name: "wrong-build",
        means: "a program does not fit the processor of its machine",
        advice: "Usually the binary or the image is for another architecture, such as amd64 on ARM or ARMv7 on ARMv6: \
            compare it with uname -m. Otherwise the file is empty or damaged.",
        phrases: "exec format error|sigill: illegal instruction|can only be run on amd64 processors|\
            illegal instruction (core dumped)|status=4/ill",
        minor_if: &[SameLine("side-traffic"), Near("campaigns|no-leader|unreachable")],
        ..OUTSIDE
    },
    Problem {
        name: "disk-full",
        means: "a disk is full",
        advice: "Make room on this disk, or enlarge it. Delete no file of the data directory: the server needs them \
            all. If the store itself has filled it, look for a client that writes too much, or snapshots that fail.",
        sign: Sign::Fails,
        phrases: "no space left on device|disk quota exceeded|not enough space on the disk|database or disk is full",
        ..OUTSIDE
    },
    Problem {
        name: "quota",
        means: "the store has reached its size limit",
        advice: "Usually old revisions were never compacted, or the file was never defragmented. Compact, defragment \
            each member, and then disarm the alarm. If the data is really that large, raise --quota-backend-bytes.",
        phrases: "database space exceeded|alarm*nospace|etcdserver: no space|exceeded backend quota",
        ..OUTSIDE
    },
    Problem {
        name: "temporary-store",
        means: "a server keeps its data in a temporary directory, and files are missing",
        advice: "The system cleans /tmp at a reboot or after some days. Set store_dir or the data directory to a \
            persistent place.",
        phrases: "open /tmp/*jetstream*no such file|open /tmp/*raft*no such file|resource not found: open /tmp/",
        ..OUTSIDE
    },
    Problem {
        name: "stream-limits",
        means: "JetStream has reached a limit of its storage or memory",
        advice: "Compare max_file_store, max_memory_store, the limits of the account and the free disk with your \
            streams. Each replica reserves the max_bytes of its stream, also while it is empty.",
        phrases: "insufficient storage resources|insufficient memory resources|resource limits exceeded|\
            account limits exceeded|account resources exceeded|server resources exceeded|\
            no suitable peers for placement*insufficient storage|due to insufficient resources|\
            nats: insufficient resources|maximum ha assets limit|insufficient resources (10023|exceeds max ha asset|\
            exceeds available * storage|exceeds account limit max stream bytes",
        ..OUTSIDE
    },
    Problem {
        name: "locked-memory",
        means: "Vault may not lock its memory",
        advice: "Give it the capability IPC_LOCK, or set disable_mlock.",
        phrases: "failed to lock memory",
        ..OUTSIDE
    },
    Problem {
        name: "store-not-mapped",
        means: "the file of a store is too large to be mapped into memory",
        advice: "Look at its size. If that is absurd, the file is damaged, usually by a power failure. If it is near \
            2 GB, the system probably has 32 bits.",
        sign: Sign::Fails,
        phrases: "mmap too large",
        ..OUTSIDE
    },
    Problem {
        name: "no-address-space",
        means: "the operating system refuses the memory to map a store",
        advice: "The server probably lacks address space, not RAM: etcd and Vault reserve many GB of it. Check for a \
            system with 32 bits, and for a limit such as ulimit -v. If the file has an absurd size, it is damaged. \
            VAULT_RAFT_INITIAL_MMAP_SIZE lowers what Vault reserves.",
        phrases: "open database*cannot allocate memory|bolt file: cannot allocate memory|\
            mmap allocate error: cannot allocate memory|failed to create fsm*cannot allocate memory",
        sign: Sign::Fails,
        ..OUTSIDE
    },
    Problem {
        name: "no-memory",
        means: "a process has no memory left",
        advice: "Give the server more memory, or find out what uses it: often a large store, large reads, a snapshot, \
            or writes that wait for a slow disk. If mmap fails, the system has 32 bits, or the file of the store is \
            damaged.",
        sign: Sign::Fails,
        phrases: "runtime: out of memory|out of memory: kill|cannot allocate memory|oom-kill|oomkilled|\
            fatal error: out of memory|oom killer|paging file is too small|oom_reaper|runtime: virtualalloc of*failed|\
            runtime: cannot map pages|failed to reserve page summary memory",
        ..OUTSIDE
    },
    Problem {
        name: "no-threads",
        means: "a process cannot start another thread",
        advice: "Usually it has reached a limit: TasksMax, ulimit -u or the pids of its container. Threads also pile \
            up behind a disk that hangs. If the operation is not permitted, the container runtime is probably too old \
            for the image.",
        phrases: "pthread_create failed|failed to create new os thread|fatal error: thread exhaustion|\
            fatal error: newosproc|program exceeds *-thread limit",
        ..OUTSIDE
    },
    Problem {
        name: "open-files",
        means: "a process has too many open files",
        advice: "Raise its limit (ulimit -n), or find the clients that leave connections open. If the number only \
            grows, this version may leak them: lsof shows which kind.",
        phrases: "too many open files|of file descriptors are used|of the file descriptor limit is used|\
            file descriptor limit*of etcd process is too low",
        ..OUTSIDE
    },
    Problem {
        name: "wal-not-renamed",
        means: "etcd cannot rename the directory of its new WAL",
        advice: "It has just created this directory, so the owner is probably right. Windows, WSL and SMB shares do \
            not rename a directory with open files. Use a local disk of Linux, or upgrade.",
        phrases: "rename *wal.tmp*denied",
        ..OUTSIDE
    },
    Problem {
        name: "permissions",
        means: "a server may not read or write one of its files",
        advice: "Usually the data directory or a key belongs to another user, for example on a new volume or after a \
            start as root. Check the owner and the mode, and then SELinux.",
        sign: Sign::Fails,
        phrases: "open /*: permission denied|cannot access data directory*denied|mkdir *: permission denied|\
            stat /*: permission denied|bolt file*permission denied|chmod /*not permitted|\
            chown*operation not permitted|data dir*permission denied|storage directory is not writable|\
            file system permission denied|unable to open * for writing*permission denied|open *.db: permission denied|\
            open *: access is denied|rename *: permission denied|failed to setup node id*permission denied|\
            cannot write to * directory*permission denied|filesystem permission denied|\
            permission denied for data folder|failed to open wal*permission denied|open *.part: permission denied|\
            open *.pem: permission denied|open *.key: permission denied",
        minor_if: &[SameLine("side-traffic")],
        anchor: "file-denied",
        context: &[SameLine("fatal|panics")],
        ..OUTSIDE
    },
    Problem {
        name: "disk-error",
        means: "the operating system cannot read or write a file",
        advice: "Check the disk and its mount: the volume may be broken, detached or mounted read-only. If it is \
            read-only from the start, check the path, ProtectSystem of systemd and the mounts of the container.",
        sign: Sign::Fails,
        phrases: "input/output error|read-only file system|stale nfs file handle|stale file handle|\
            structure needs cleaning|open /*: transport endpoint is not connected|\
            write /*: transport endpoint is not connected|open /*: host is down|write /*: host is down|\
            open /*: bad message|ext4-fs error|i/o error, dev sd|i/o error, dev vd|i/o error, dev nvme|\
            i/o error, dev mmc|remounting filesystem read-only|file or directory is corrupted and unreadable",
        ..OUTSIDE
    },
    Problem {
        name: "file-system",
        means: "the file system rejects an operation on the files of a server",
        advice: "The store needs mmap, fsync and locks, which a shared folder of a virtual machine or a network share \
            often lacks. Put the data directory on a local disk or a block volume. The directory of the WAL cannot be \
            a mount point itself.",
        phrases: "failed to create fsm*invalid argument|bolt file: invalid argument|open database*invalid argument|\
            sync /*: invalid argument|failed to start raft: invalid argument|no locks available|\
            failed to fsync the parent|raft.db: invalid argument|failed to allocate space*not supported|\
            wal*device or resource busy|create wal error*invalid argument|open database*no such device|\
            bolt file: no such device|open database*function not implemented|open database*operation not supported|\
            bolt file: operation not supported|sync /*: operation not supported|sync /*: inappropriate ioctl|\
            create wal*operation not supported|create wal*inappropriate ioctl|create wal*function not implemented",
        ..OUTSIDE
    },
    Problem {
        name: "mount-point",
        means: "a server cannot move or remove a path, probably because of a mount",
        advice: "It renames its files and directories, for example in a restore. This fails for a mount point, and \
            between two file systems. Mount the volume one level higher.",
        phrases: "rename *: device or resource busy|rename *: invalid cross-device link|\
            unlinkat */etcd: device or resource busy",
        ..OUTSIDE
    },
    Problem {
        name: "snapshot-reaped",
        means: "a server does not find a snapshot that it has just written",
        advice: "It keeps only the snapshots with the highest terms. Probably its directory has older ones with a \
            higher term, from before a recovery or from another cluster. The name of each starts with its term: \
            compare them.",
        phrases: "open snapshot*meta.json: no such file",
        ..TROUBLE
    },
    Problem {
        name: "missing-file",
        means: "a file or a directory of a server is missing",
        advice: "Check the path in the settings, and that its volume is mounted. If the file was there before, find \
            out what deleted it, such as a cleaner of /tmp or a second server with the same directory. If the server \
            manages this file itself, a bug can also be the cause.",
        phrases: "bolt file*no such file|open *raft/*: no such file|open *jetstream*: no such file|\
            open *member/*: no such file|open *.pem: no such file|open *.crt: no such file|open *.key: no such file|\
            status=200/chdir|failed to get etcd-snapshot-dir*no such file|failed to get the snapshot dir*no such file|\
            storage directory is not a directory|read *.pem: is a directory|read *.crt: is a directory|\
            read *.key: is a directory",
        minor_if: &[SameLine("group-file-missing"), SameLine("side-traffic")],
        anchor: "file-not-found",
        context: &[SameLine("fatal|panics")],
        ..TROUBLE
    },
    Problem {
        name: "port-forbidden",
        means: "the operating system does not let a server listen at its address",
        advice: "A port below 1024 needs CAP_NET_BIND_SERVICE, and SELinux or Windows can reserve other ports. If the \
            address family is not supported, IPv6 is off: switch it on, or listen at an IPv4 address.",
        phrases: "listen tcp*bind: permission denied|listen udp*bind: permission denied|\
            bind: an attempt was made to access a socket|listen tcp*address family not supported",
        ..OUTSIDE
    },
    Problem {
        name: "port-in-use",
        means: "another process uses the port of a server",
        advice: "Check whether the server runs twice, or whether another program or another of its own settings has \
            this port.",
        phrases: "bind: address already in use|only one usage of each socket address",
        ..OUTSIDE
    },
    Problem {
        name: "files-in-use",
        means: "a server does not get the lock of its files",
        advice: "Usually another process has it: the server runs twice, or two servers share a volume. If lsof shows \
            none, a network file system has kept an old lock, or a very large file on a slow disk causes the timeout.",
        phrases: "file already locked|db file is flocked by another process|another etcd process is using|\
            bolt file: timeout|failed to create fsm: timeout|cannot lock data directory|failed to start raft: timeout|\
            is another nomad process accessing data_dir|another etcd process is running with|\
            another process has locked a portion|timed out waiting to acquire lock on",
        ..OUTSIDE
    },
    Problem {
        name: "name-on-windows",
        means: "Windows does not allow the name of a file",
        advice: "Look for a colon, a quotation mark or a lost backslash in the path of the line. If the server has \
            chosen this name itself, as for a snapshot, this is a bug: upgrade.",
        phrases: "volume label syntax is incorrect",
        ..OUTSIDE
    },
    Problem {
        name: "open-on-windows",
        means: "Windows does not rename or remove a file, because it is still open",
        advice: "Usually a virus scanner or a second server has it open, or the server itself, which is a bug of \
            several versions on Windows. Exclude the data directory from scans, and upgrade.",
        phrases: "being used by another process|rename *: access is denied|user-mapped section open",
        ..OUTSIDE
    },
];
