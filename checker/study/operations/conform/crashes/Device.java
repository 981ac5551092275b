package tidegauge.crashes;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import javassist.ClassPool;
import javassist.CtClass;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.Time;

/**
 * What a crash can leave of one log's folder, by the guarantees of fsync(2). A file has any content that it had since it
 * was synced, or half of an append. A name has any file that it had since the folder was synced, or none.
 * An image maps names to contents, with one character for each byte.
 */
public final class Device {
    static final String EPOCHS = "leader-epoch-checkpoint";
    /** The one that Kafka's calls are reported to, or null. */
    static Device watching;

    /** `versions` ends with the present content. */
    private record Inode(Object key, List<String> versions) {
        String content() {
            return versions.get(versions.size() - 1);
        }
    }

    final Set<Map<String, String>> afterProcessCrash = new LinkedHashSet<>();
    final Set<Map<String, String>> afterPowerLoss = new LinkedHashSet<>();
    boolean collects;
    private final Path folder;
    private Map<String, Inode> present = Map.of();
    /** The folder's listings since it was synced. */
    private final List<Map<String, Inode>> listings = new ArrayList<>();

    Device(Path folder) throws IOException {
        this.folder = folder;
        look();
    }

    /** Makes Kafka report its writes and syncs, so that those of a patch count too. It must precede any use of a log. */
    static void instrument() throws Exception {
        String self = Device.class.getName();
        CtClass records = ClassPool.getDefault().get("org.apache.kafka.common.record.internal.FileRecords");
        for (String method : List.of("append", "truncateTo", "renameTo")) {
            records.getDeclaredMethod(method).insertAfter(self + ".changed();");
        }
        records.getDeclaredMethod("flush").insertAfter(self + ".synced(file().toPath());");
        records.toClass(SimpleRecord.class);
        CtClass utils = ClassPool.getDefault().get("org.apache.kafka.common.utils.Utils");
        for (String method : List.of("flushDir", "flushFileIfExists")) {
            utils.getDeclaredMethod(method).insertAfter(self + ".synced($1);");
        }
        utils.toClass(Time.class);
    }

    public static void changed() throws IOException {
        if (watching != null) {
            watching.look();
        }
    }

    public static void synced(Path path) throws IOException {
        if (watching != null) {
            watching.look();
            if (path.equals(watching.folder)) {
                keepLast(watching.listings);
            } else if (watching.present.containsKey(path.getFileName().toString())) {
                keepLast(watching.present.get(path.getFileName().toString()).versions);
            }
        }
    }

    private static void keepLast(List<?> history) {
        history.subList(0, history.size() - 1).clear();
    }

    /** Offset indexes of such short logs have no entries, but a missing one changes how its segment is loaded. */
    private void look() throws IOException {
        Map<String, Inode> listing = new TreeMap<>();
        Map<String, String> image = new TreeMap<>();
        for (File file : folder.toFile().listFiles((parent, name) -> name.endsWith(".log") || name.endsWith(".index") || name.equals(EPOCHS))) {
            String name = file.getName();
            String content = name.endsWith(".index") ? "" : Files.readString(file.toPath(), StandardCharsets.ISO_8859_1);
            // CheckpointFile syncs a new file and then renames it, so each content of the epoch file is a file of its own.
            Object key = name.endsWith(".log") ? Files.readAttributes(file.toPath(), BasicFileAttributes.class).fileKey() : content;
            Inode inode = present.get(name);
            if (inode == null || !inode.key.equals(key)) {
                inode = new Inode(key, new ArrayList<>(List.of(name.equals(EPOCHS) ? content : "")));
            }
            if (content.length() > inode.content().length()) {
                inode.versions.add(content.substring(0, (inode.content().length() + content.length()) / 2));
            }
            if (!content.equals(inode.content())) {
                inode.versions.add(content);
            }
            listing.put(name, inode);
            image.put(name, content);
        }
        present = listing;
        listings.add(listing);
        if (collects) {
            afterProcessCrash.add(image);
            afterPowerLoss.addAll(images());
        }
    }

    private List<Map<String, String>> images() {
        List<Map<String, String>> images = List.of(Map.of());
        for (String name : listings.stream().flatMap(listing -> listing.keySet().stream()).distinct().sorted().toList()) {
            boolean mayBeMissing = listings.stream().anyMatch(listing -> !listing.containsKey(name));
            List<String> contents = listings.stream().filter(listing -> listing.containsKey(name))
                .flatMap(listing -> listing.get(name).versions.stream()).distinct().toList();
            List<Map<String, String>> larger = new ArrayList<>();
            for (Map<String, String> image : images) {
                for (String content : contents) {
                    larger.add(new HashMap<>(image));
                    larger.get(larger.size() - 1).put(name, content);
                }
                if (mayBeMissing) {
                    larger.add(image);
                }
            }
            images = larger;
        }
        return images;
    }
}
