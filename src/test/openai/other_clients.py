"""Calls a buying server with LangChain's embeddings and Cohere's client. Arguments: base URL, key, encoder, reranker."""

import sys
from typing import Any
from unittest import TestCase

import cohere
import openai
import tiktoken
import tiktoken.registry
from langchain_openai import OpenAIEmbeddings

url, key, encoder, reranker = sys.argv[1:]
lenient = openai.OpenAI(base_url=url, api_key=key)
check = TestCase()
texts = ["good", "bad good"]
vectors = [item.embedding for item in lenient.embeddings.create(model=encoder, input=texts).data]

# By default LangChain sends the token ids of OpenAI's vocabulary, which it would download. A vocabulary of bytes stands in for that.
tiktoken.registry.ENCODINGS["cl100k_base"] = tiktoken.Encoding(
    "cl100k_base", pat_str=".", mergeable_ranks={bytes([i]): i for i in range(256)}, special_tokens={}
)
settings: dict[str, Any] = {"base_url": url, "api_key": key, "model": encoder}
with check.assertRaisesRegex(openai.BadRequestError, "check_embedding_ctx_length=False"):
    OpenAIEmbeddings(**settings).embed_documents(texts)
for found, wanted in zip(OpenAIEmbeddings(**settings, check_embedding_ctx_length=False).embed_documents(texts), vectors, strict=True):
    assert max(abs(a - b) for a, b in zip(found, wanted, strict=True)) < 1e-7

ranker = cohere.ClientV2(api_key=key, base_url=url.removesuffix("/v1"))
ranked = ranker.rerank(model=reranker, query="good", documents=["bad good", "bad bad", "good"], max_tokens_per_doc=1)
scores = {result.index: result.relevance_score for result in ranked.results}
assert scores[0] == scores[1] != scores[2] and ranked.id
print(lenient.get("/receipts/" + ranked.id, cast_to=str))
