package tidegauge.fuzz;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.controller.Quorum;
import org.apache.kafka.server.storage.log.FetchIsolation;
import org.apache.kafka.storage.internals.checkpoint.LeaderEpochCheckpointFile;
import org.apache.kafka.storage.internals.epoch.LeaderEpochFileCache;
import org.apache.kafka.storage.internals.log.EpochEntry;
import org.apache.kafka.storage.internals.log.LogDirFailureChannel;
import org.apache.kafka.storage.internals.log.UnifiedLog;
import scala.collection.immutable.Map$;
import tidegauge.Follower;

/** What outlives a broker's process. The log stays open: deleting it and losing its tail are truncations. */
final class Disk {
    /** Why records left the log, other than by the fetcher's truncation. `DROPPED` means that the restart looks clean. */
    enum Loss { NONE, UNASSIGNED, POWER, REPLACED, DROPPED }

    final UnifiedLog log;
    private final int broker;
    List<Uuid> directories;
    boolean hasFailed;
    boolean isMarkedClean;
    long checkpointedHighWatermark;
    private long flushed;
    private int replacements;

    /** The log as last read: at each offset from `start` to `end`, a record's number and its leader epoch. */
    final int[] records = new int[Ledger.MOST_WRITES];
    final int[] epochs = new int[Ledger.MOST_WRITES];
    int start;
    int end;
    /** A bit for the number of each record in the log. */
    long held;
    /** By record; `NONE` again once the log has it back. */
    private final Loss[] losses = new Loss[Ledger.MOST_WRITES];
    /** The log start that the log had when it was erased, and why; 0 once the log gets that far again. */
    private int lostStart;
    private Loss startLoss;

    Disk(int broker, UnifiedLog log) throws IOException {
        this.broker = broker;
        this.log = log;
        keepEpochsInMemory();
    }

    /** The log is never loaded again, so nothing reads its leader epoch file. Writing it would take a fifth of the time. */
    private void keepEpochsInMemory() throws IOException {
        var unwritten = new LeaderEpochCheckpointFile(LeaderEpochCheckpointFile.newFile(log.dir()), new LogDirFailureChannel(1)) {
            @Override public void write(Collection<EpochEntry> entries) { }
        };
        try {
            Field file = LeaderEpochFileCache.class.getDeclaredField("checkpoint");
            file.setAccessible(true);
            file.set(log.leaderEpochCache(), unwritten);
        } catch (ReflectiveOperationException changedByPatch) {
            // Only slower.
        }
    }

    /** Nor does anything read the recovery points, which LogManager would write after each truncation. */
    static void skipRecoveryPoints(Object logManager) {
        try {
            Field files = logManager.getClass().getDeclaredField("recoveryPointCheckpoints");
            files.setAccessible(true);
            files.set(logManager, files.get(logManager) instanceof Map ? new ConcurrentHashMap<>() : Map$.MODULE$.empty());
        } catch (ReflectiveOperationException | IllegalArgumentException changedByPatch) {
            // Only slower.
        }
    }

    void reset() {
        erase(Loss.NONE);
        Arrays.fill(losses, Loss.NONE);
        lostStart = 0;
        directories = Quorum.firstDirectories(broker);
        hasFailed = false;
        replacements = 0;
    }

    Uuid directory() {
        return directories.get(0);
    }

    /** A deleted record counts as lost with the log start that skipped it, since its offset can then be reused. */
    Loss loss(int record, int offset) {
        return losses[record] == Loss.NONE && offset < lostStart ? startLoss : losses[record];
    }

    void erase(Loss why) {
        if (start > lostStart) {
            lostStart = start;
            startLoss = why;
        }
        truncate(0, why);
        log.leaderEpochCache().clear();
        checkpointedHighWatermark = 0;
    }

    /** LogLoader drops a last epoch that has no records, even after a clean stop. */
    void reopen() {
        log.leaderEpochCache().truncateFromEndAsyncFlush(log.logEndOffset());
    }

    void checkpoint() {
        checkpointedHighWatermark = log.highWatermark();
    }

    void closeCleanly() {
        flushed = end;
        isMarkedClean = true;
    }

    int unflushed() {
        return hasFailed ? 0 : end - (int) Math.max(flushed, start);
    }

    void losePower(int kept) {
        truncate(end - unflushed() + kept, Loss.POWER);
    }

    /** As in LogManager.readBrokerEpochFromCleanShutdownFiles, only the directories still configured must be marked. */
    void giveUpFailedDirectory(boolean isReplaced) {
        erase(isReplaced || !isMarkedClean ? Loss.REPLACED : Loss.DROPPED);
        directories = new ArrayList<>(directories);
        directories.remove(0);
        if (isReplaced) {
            directories.add(0, new Uuid(2000 + replacements++, broker));
            isMarkedClean = false;
        }
        hasFailed = false;
    }

    private void truncate(long offset, Loss why) {
        long before = held;
        log.truncateTo(offset);
        read();
        for (long gone = before & ~held; gone != 0; gone &= gone - 1) {
            losses[Long.numberOfTrailingZeros(gone)] = why;
        }
    }

    /** Brings `records` up to date from the file. No event both truncates and appends, so the offsets show each change. */
    void read() {
        if (start == log.logStartOffset() && end == log.logEndOffset()) {
            return;
        }
        start = (int) log.logStartOffset();
        end = (int) log.logEndOffset();
        flushed = Math.min(flushed, end);
        lostStart = end < lostStart ? lostStart : 0;
        held = 0;
        try {
            for (RecordBatch batch : Follower.inMemory(log.read(start, Link.MEGABYTE, FetchIsolation.LOG_END, true).records).batches()) {
                int record = batch.iterator().next().value().get();
                records[(int) batch.baseOffset()] = record;
                epochs[(int) batch.baseOffset()] = batch.partitionLeaderEpoch();
                held |= 1L << record;
                losses[record] = Loss.NONE;
            }
        } catch (IOException error) {
            throw new UncheckedIOException(error);
        }
    }

    /** A bit for each record below the offset. */
    long below(long offset) {
        long found = 0;
        for (int at = start; at < offset; at++) {
            found |= 1L << records[at];
        }
        return found;
    }
}
