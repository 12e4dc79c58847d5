/** BERT-style text encoders, frozen or with LoRA. */
@NullMarked
package computer.autonet.ml.model.bert;

import org.jspecify.annotations.NullMarked;
