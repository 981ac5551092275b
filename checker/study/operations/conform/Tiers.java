import static tidegauge.Common.JSON;
import static tidegauge.Common.answerAll;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import java.io.File;
import java.io.IOException;
import java.lang.reflect.Method;
import java.util.Collection;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.server.log.remote.storage.RemoteLogManager;
import org.apache.kafka.server.log.remote.storage.RemoteLogSegmentId;
import org.apache.kafka.server.log.remote.storage.RemoteLogSegmentMetadata;
import org.apache.kafka.storage.internals.checkpoint.LeaderEpochCheckpointFile;
import org.apache.kafka.storage.internals.epoch.LeaderEpochFileCache;
import org.apache.kafka.storage.internals.log.EpochEntry;
import org.apache.kafka.storage.internals.log.LogDirFailureChannel;
import tidegauge.Common.Never;

/** Trimming the epoch cache at the log start, and the lineage test for remote segments. */
public final class Tiers {
    private static final TopicPartition PARTITION = new TopicPartition("t", 0);

    public static void main(String[] arguments) throws IOException, ReflectiveOperationException {
        LeaderEpochCheckpointFile noFile = new LeaderEpochCheckpointFile(new File("./epochs"), new LogDirFailureChannel(1)) {
            @Override public void write(Collection<EpochEntry> entries) { }
        };
        LeaderEpochFileCache cache = new LeaderEpochFileCache(PARTITION, noFile, new Never());
        Method test = RemoteLogManager.class.getDeclaredMethod(
            "isRemoteSegmentWithinLeaderEpochs", RemoteLogSegmentMetadata.class, long.class, NavigableMap.class);
        test.setAccessible(true);
        answerAll(question -> question.has("segment") ? lineage(test, question) : trim(cache, question));
    }

    private static JsonNode trim(LeaderEpochFileCache cache, JsonNode question) {
        cache.clear();
        entries(question.get("cache")).forEach(cache::assign);
        cache.truncateFromStartAsyncFlush(question.get("offset").asLong());
        ArrayNode left = JSON.createArrayNode();
        cache.epochWithOffsets().forEach((epoch, start) -> left.addArray().add(epoch).add(start));
        return left;
    }

    private static JsonNode lineage(Method test, JsonNode question) {
        NavigableMap<Integer, Long> epochs = entries(question.get("segment"));
        RemoteLogSegmentId id = new RemoteLogSegmentId(new TopicIdPartition(Uuid.ONE_UUID, PARTITION), Uuid.ONE_UUID);
        long last = question.get("end").asLong() - 1;
        RemoteLogSegmentMetadata segment = new RemoteLogSegmentMetadata(id, epochs.firstEntry().getValue(), last, 0, 0, 0, 1, epochs);
        try {
            return BooleanNode.valueOf((Boolean) test.invoke(null, segment, question.get("offset").asLong(), entries(question.get("cache"))));
        } catch (ReflectiveOperationException error) {
            throw new LinkageError(String.valueOf(error.getCause()), error);
        }
    }

    private static NavigableMap<Integer, Long> entries(JsonNode list) {
        NavigableMap<Integer, Long> entries = new TreeMap<>();
        list.forEach(entry -> entries.put(entry.get(0).asInt(), entry.get(1).asLong()));
        return entries;
    }
}
