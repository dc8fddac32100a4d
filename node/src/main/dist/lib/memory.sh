# shellcheck shell=sh disable=SC2034
# Fits Java and the C library into a container; bin/carillon sources this file.

# Prints the MiB that the container may take, or nothing where only the machine is the limit.
memory_limit() {
    [ -r /proc/self/cgroup ] && [ -r /proc/meminfo ] || return 0
    read -r _ machine _ </proc/meminfo
    machine=$((machine / 1024))
    least=$machine
    while IFS=: read -r _ controllers group; do
        case ,$controllers, in
            ,,) set -- /sys/fs/cgroup memory.max ;;
            *,memory,*) set -- /sys/fs/cgroup/memory memory.limit_in_bytes ;;
            *) continue ;;
        esac
        # Each group above may allow less. In a container the path may be the host's, and not there.
        group=${group%/}
        while :; do
            if [ -r "$1$group/$2" ]; then
                read -r bytes <"$1$group/$2"
                if [ "$bytes" != max ] && [ $((bytes / 1048576)) -lt "$least" ]; then
                    least=$((bytes / 1048576))
                fi
            fi
            [ -n "$group" ] || break
            group=${group%/*}
        done
    done </proc/self/cgroup
    [ "$least" -eq "$machine" ] || echo "$least"
}

# Succeeds if the node may take 2 GiB, and the kernel gives huge pages only on request. $1 is the container's limit, if any.
wants_huge_pages() {
    set -- "$1" /sys/kernel/mm/transparent_hugepage/enabled
    [ -r "$2" ] && [ -r /proc/meminfo ] || return 1
    read -r modes <"$2"
    read -r _ machine _ </proc/meminfo
    [ "${1:-$((machine / 1024))}" -ge 2048 ] && [ "$modes" != "${modes#*\[madvise\]}" ]
}

# Sets memory_opts to the options for Java; what the user gives comes after them, and wins.
find_memory_options() {
    # What was freed goes back to the system.
    memory_opts=-XX:TrimNativeHeapInterval=15000
    # The JVM does not start unless the AOT cache's objects fit into the initial heap, 8 MiB on a small machine.
    memory_opts="$memory_opts -XX:MinHeapSize=24m"
    # That trim leaves out the free end of a thread's arena, of which glibc by itself keeps up to 64 MiB.
    export MALLOC_TRIM_THRESHOLD_="${MALLOC_TRIM_THRESHOLD_:-4194304}"
    # With the one set, glibc no longer raises the other, and would map each block of a write buffer anew.
    export MALLOC_MMAP_THRESHOLD_="${MALLOC_MMAP_THRESHOLD_:-8388608}"
    mib=$(memory_limit)
    # A fleet's heap is too large for the TLB, above all in a virtual machine. A small node saves the memory instead.
    if wants_huge_pages "$mib"; then
        memory_opts="$memory_opts -XX:+UseTransparentHugePages"
    fi
    [ "${mib:-0}" -ge 200 ] || return 0
    # Code, classes and threads take 150 MiB. Half of the rest is the heap's; the node divides the other half.
    memory_opts="$memory_opts -XX:MaxRAMPercentage=$((50 * (mib - 150) / mib))"
    if [ "$mib" -lt 2048 ]; then
        # Sooner here, and Java's archives stay as they are in their files.
        memory_opts="$memory_opts -XX:TrimNativeHeapInterval=5000 -XX:ReservedCodeCacheSize=64m"
        memory_opts="$memory_opts -XX:+UnlockDiagnosticVMOptions -XX:ArchiveRelocationMode=0"
        export MALLOC_ARENA_MAX="${MALLOC_ARENA_MAX:-2}"
    fi
}
