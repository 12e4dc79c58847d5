package computer.autonet.ml.data.dataset;

/** What training data holds, judged by its layout and the reading options before any example is read. */
public enum DataKind {
    TABLE,
    TABLE_WITH_TEXT,
    /** Running text, chats, or prompts with completions. */
    CORPUS,
    /** Image files in class folders. */
    PHOTOS,
    /** The small grey images of IDX files and built-in sets. */
    IDX_IMAGES,
    UNLABELLED_IMAGES
}
