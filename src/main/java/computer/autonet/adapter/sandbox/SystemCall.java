package computer.autonet.adapter.sandbox;

/**
 * The system calls that {@link SeccompFilter} does not simply allow. The numbers are those of Linux's {@code asm/unistd_64.h} for
 * x86-64 and {@code asm-generic/unistd.h} for aarch64, or -1 where the architecture lacks the call.
 */
enum SystemCall {
    // The filter looks at the arguments of these, or has a special answer.
    CLONE(56, 220),
    CLONE3(435, 435),
    PERSONALITY(135, 92),
    SOCKET(41, 198),
    SOCKETPAIR(53, 199),

    // Large kernel interfaces that need no capability.
    ADD_KEY(248, 217),
    BPF(321, 280),
    FANOTIFY_INIT(300, 262),
    IO_URING_ENTER(426, 426),
    IO_URING_REGISTER(427, 427),
    IO_URING_SETUP(425, 425),
    KEYCTL(250, 219),
    PERF_EVENT_OPEN(298, 241),
    REQUEST_KEY(249, 218),
    USERFAULTFD(323, 282),

    // Namespaces and mounts.
    CHROOT(161, 51),
    FSCONFIG(431, 431),
    FSMOUNT(432, 432),
    FSOPEN(430, 430),
    FSPICK(433, 433),
    MOUNT(165, 40),
    MOUNT_SETATTR(442, 442),
    MOVE_MOUNT(429, 429),
    OPEN_BY_HANDLE_AT(304, 265),
    OPEN_TREE(428, 428),
    PIVOT_ROOT(155, 41),
    SETNS(308, 268),
    UMOUNT2(166, 39),
    UNSHARE(272, 97),

    // Resources of other processes.
    KCMP(312, 272),
    MIGRATE_PAGES(256, 238),
    MOVE_PAGES(279, 239),
    PIDFD_GETFD(438, 438),
    PROCESS_MADVISE(440, 440),

    // Administration of the machine.
    ACCT(163, 89),
    CLOCK_SETTIME(227, 112),
    DELETE_MODULE(176, 106),
    FINIT_MODULE(313, 273),
    INIT_MODULE(175, 105),
    IOPERM(173, -1),
    IOPL(172, -1),
    KEXEC_FILE_LOAD(320, 294),
    KEXEC_LOAD(246, 104),
    QUOTACTL(179, 60),
    QUOTACTL_FD(443, 443),
    REBOOT(169, 142),
    SETDOMAINNAME(171, 162),
    SETHOSTNAME(170, 161),
    SETTIMEOFDAY(164, 170),
    SWAPOFF(168, 225),
    SWAPON(167, 224),
    SYSLOG(103, 116),
    VHANGUP(153, 58),

    // Obsolete.
    LOOKUP_DCOOKIE(212, 18),
    SYSFS(139, -1),
    USELIB(134, -1),
    USTAT(136, -1),
    _SYSCTL(156, -1);

    /** The highest number in Linux 6.1, whose calls were considered for this list. */
    static final int LAST_KNOWN = 450;

    final int x86;
    final int arm;

    SystemCall(int x86, int arm) {
        this.x86 = x86;
        this.arm = arm;
    }
}
