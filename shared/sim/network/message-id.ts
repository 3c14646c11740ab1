import type { MessageIdPrefixCache, MessageIdPrefix } from '../model/run.ts'
import { assert } from '../model/assert.ts'
import { hashOnce, hashParts, hashText, mix } from '../engine/hash.ts'
import type { MessageId, NodeId } from '../model/types.ts'

/** Returns the cached id prefix for messages of this kind from seat `from` to seat `to`. */
export function getIdPrefix(
  cache: MessageIdPrefixCache,
  ids: readonly NodeId[],
  from: number,
  to: number,
  kind: string,
): MessageIdPrefix {
  const linkCache = cache[from * ids.length + to]
  assert(linkCache !== undefined, 'both are seats')
  const cached = linkCache.get(kind)
  if (cached !== undefined) return cached
  const text = `${ids[from]}>${ids[to]} ${kind} `
  const prefix = { text, hash: hashText(text) }
  linkCache.set(kind, prefix)
  return prefix
}

/** Returns the hash under which attempts to send this message are counted. */
export function attemptKey(prefix: MessageIdPrefix, subject: string): number {
  return mix(prefix.hash, hashOnce(subject))
}

const FIRST_ATTEMPT_SUFFIX = ' #1'

/** Builds a message id, and primes the cache so that an immediate `hashOnce` of the id is free. */
export function buildMessageId(prefix: MessageIdPrefix, subject: string, attempt: number): MessageId {
  const suffix = attempt === 1 ? FIRST_ATTEMPT_SUFFIX : ` #${attempt}`
  const messageId = prefix.text + subject + suffix
  hashParts(messageId, prefix.text, subject, suffix)
  return messageId
}
