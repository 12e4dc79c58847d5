package computer.autonet.ml.hub;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.ml.data.DataException;
import computer.autonet.ml.model.ConfigFile;
import computer.autonet.ml.model.bert.LogitScore;
import computer.autonet.ml.model.bert.SentenceModules;
import computer.autonet.ml.model.vision.ImageProcessor;
import computer.autonet.ml.weights.Safetensors;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * The keys of a pretrained model's files that another class follows or checks, or that cannot change a result (DATA-47). In the lists,
 * {@code *} stands for any text, a dot leads into an object, and {@code key=a|b} is refused with any other value. A key that is null
 * or an empty object or array declares nothing.
 */
public enum KnownKeys {
    MODEL(ModelHub.CONFIG, false, """
            model_type architectures architecture dtype torch_dtype vocab_size tokenizer_class
            num_hidden_layers hidden_size num_attention_heads num_key_value_heads head_dim intermediate_size
            n_layers dim n_heads hidden_dim n_layer n_embd n_head n_inner n_positions max_position_embeddings type_vocab_size
            hidden_act hidden_activation activation activation_function attention_bias mlp_bias norm_bias tie_word_embeddings
            layer_norm_eps layer_norm_epsilon norm_eps rms_norm_eps position_embedding_type relative_attention_num_buckets
            is_causal is_decoder scale_attn_weights scale_attn_by_inverse_layer_idx query_pre_attn_scalar *_logit_softcapping
            rope_theta rope_scaling rope_parameters rope_local_base_freq global_rope_theta local_rope_theta no_rope_layers
            no_rope_layer_interval sliding_window use_sliding_window *sliding_window_pattern max_window_layers layer_types
            local_attention global_attn_every_n_layers *_token_id
            id2label num_labels problem_type classifier_activation classifier_bias classifier_pooling
            num_classes label_names pretrained_cfg model_args global_pool image_size patch_size qkv_bias mlp_ratio use_swiglu_ffn
            depths embedding_size hidden_sizes layer_type downsample_in_first_stage downsample_in_bottleneck

            auto_map= quantization_config= pruned_heads= add_cross_attention=false is_encoder_decoder=false
            use_bidirectional_attention=false partial_rotary_factor=1|1.0 rope_interleaved=false num_channels=3
            sbert_ce_default_activation_function=torch.nn.modules.linear.Identity|torch.nn.modules.activation.Sigmoid
            sentence_transformers.activation_fn=torch.nn.modules.linear.Identity|torch.nn.modules.activation.Sigmoid

            _* *version transformers.js_config unsloth* label2id label_descriptions finetuning_task task_specific_params
            *dropout* *_pdrop drop_path_rate initializer_* gradient_checkpointing use_cache cache_implementation pretraining_tp
            output_* return_dict torchscript use_bfloat16 tf_legacy_loss chunk_size_feed_forward tie_weights_ tie_encoder_decoder
            attn_implementation deterministic_flash_attn reference_compile repad_logits_with_grad sparse_pred* decoder_bias
            reorder_and_upcast_attn is_llama_config use_mrope directionality pooler_* summary_* n_ctx n_special predict_special_tokens
            sinusoidal_pos_embds num_features encoder_stride layerscale_value out_features out_indices stage_names apply_layernorm
            reshape_hidden_states use_mask_token
            """),
    TOKENIZER("tokenizer_config.json", false, """
            tokenizer_class model_max_length truncation_side do_lower_case strip_accents tokenize_chinese_chars do_basic_tokenize
            add_prefix_space chat_template *_token *_tokens_decoder

            auto_map= split_special_tokens=false fix_mistral_regex=false

            *special_tokens *_file name_or_path init_inputs is_local local_files_only from_slow backend processor_class legacy
            clean_up_tokenization_spaces spaces_between_special_tokens errors model_input_names vocab_size use_default_system_prompt
            max_len max_length stride truncation truncation_strategy padding padding_side pad_to_multiple_of pad_token_type_id
            never_split sp_model_kwargs trim_offsets use_fast fast response_schema
            """),
    GENERATION("generation_config.json", false, """
            do_sample temperature top_p top_k repetition_penalty *_token_id

            num_beams=1 no_repeat_ngram_size=0 min_length=0 min_new_tokens=0 typical_p=1|1.0
            bad_words_ids= force_words_ids= sequence_bias= *suppress_tokens= stop_strings=

            _* *version max_length max_new_tokens use_cache cache_implementation output_* return_dict_in_generate
            """),
    IMAGES(ImageProcessor.FILE, false, """
            image_processor_type feature_extractor_type do_resize size resample crop_pct do_center_crop crop_size
            do_rescale rescale_factor do_normalize image_mean image_std

            auto_map= do_pad=false use_square_size=false do_flip_channel_order=false

            _* processor_class do_convert_rgb data_format input_data_format default_to_square device disable_grouping return_tensors
            """),
    SENTENCE_MODEL(SentenceModules.PROMPTS, true, """
            prompts default_prompt_name similarity_fn_name truncate_dim

            model_type=SentenceTransformer|CrossEncoder
            activation_fn=torch.nn.modules.linear.Identity|torch.nn.modules.activation.Sigmoid

            __version__ requirements keep_in_fp32_modules
            """),
    SENTENCE_TEXT(SentenceModules.TEXT_CONFIG, true, """
            max_seq_length do_lower_case modality_config.message.format processing_kwargs.chat_template.add_generation_prompt

            transformer_task=feature-extraction|sequence-classification|text-generation
            module_output_name=token_embeddings|scores|causal_logits modality_config.*.method=forward
            modality_config.*.method_output_name=last_hidden_state|logits

            unpad_inputs *trust_remote_code model_*args.add_pooling_layer model_*args.*dtype model_*args.attn_implementation
            *args.padding_side
            """),
    POOLING(SentenceModules.POOLING, true, "pooling_mode* include_prompt *embedding_dimension"),
    LOGIT_SCORE(LogitScore.CONFIG, true, "true_token_id false_token_id module_input_name=causal_logits");

    private static final int MAX_NAMED = 8;

    private final String file;

    /** Whether its library uses every key. transformers keeps unknown ones in its files, and computes nothing with them. */
    private final boolean closed;

    @SuppressWarnings("ImmutableEnumChecker") // Filled by the constructor.
    private final List<String> free = new ArrayList<>();

    @SuppressWarnings("ImmutableEnumChecker") // Filled by the constructor.
    private final Map<String, List<String>> restricted = new HashMap<>();

    KnownKeys(String file, boolean closed, String keys) {
        this.file = file;
        this.closed = closed;
        for (String entry : keys.strip().split("\\s+", -1)) {
            String[] parts = entry.split("[=|]", -1);
            if (parts.length == 1) {
                free.add(entry);
            } else {
                restricted.put(parts[0], List.of(parts).subList(1, parts.length));
            }
        }
    }

    /** Throws MODEL_UNSUPPORTED for a key in the folder's file that changes the results. Names those that nothing is known to read. */
    void check(Path folder, Consumer<String> notes) {
        if (Files.notExists(folder.resolve(file))) {
            return;
        }
        List<String> unknown = new ArrayList<>();
        collectUnknown("", ConfigFile.read(folder.resolve(file)), unknown);
        if (unknown.isEmpty()) {
            return;
        }
        String named = unknown.stream().limit(MAX_NAMED).map(Safetensors::quote).collect(Collectors.joining(", "))
                + (unknown.size() > MAX_NAMED ? " and " + (unknown.size() - MAX_NAMED) + " more" : "");
        if (closed) {
            throw refusal(file, named);
        }
        notes.accept(
                "warning: Autonet does not know " + named + " in the model's " + file + ", and runs the model without");
    }

    private void collectUnknown(String prefix, JsonNode object, List<String> unknown) {
        object.forEachEntry((name, value) -> {
            String key = prefix + name;
            if (value.isNull() || (value.isContainerNode() && value.isEmpty())) {
                return;
            }
            for (var rule : restricted.entrySet()) {
                if (matches(rule.getKey(), key)) {
                    if (!value.isValueNode() || !rule.getValue().contains(value.asText())) {
                        throw refusal(
                                file,
                                Safetensors.quote(key)
                                        + (value.isValueNode() ? " as " + Safetensors.quote(value.asText()) : ""));
                    }
                    return;
                }
            }
            if (free.stream().anyMatch(pattern -> matches(pattern, key))) {
                return;
            }
            if (value.isObject()) {
                collectUnknown(key + ".", value, unknown);
            } else {
                unknown.add(key);
            }
        });
    }

    private static boolean matches(String pattern, String key) {
        return pattern.contains("*")
                ? key.matches(pattern.replace(".", "\\.").replace("*", ".*"))
                : pattern.equals(key);
    }

    /** The error for anything that a model's file declares, and that is not computed. */
    public static DataException refusal(String file, String declared) {
        return new DataException(
                DataException.Reason.MODEL_UNSUPPORTED,
                "the model's " + file + " declares " + declared + ", which is not supported",
                "choose another model, or remove that from a copy of its folder if the model does not need it");
    }
}
