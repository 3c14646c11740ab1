import type { Openings, Opening } from '../model/run.ts'
import { assert } from '../model/assert.ts'
import { hashOnce, hashParts, hashText, mix } from '../engine/hash.ts'
import type { MessageId, NodeId } from '../model/types.ts'

/** Returns the cached id prefix for messages of this kind from seat `from` to seat `to`. */
export function openingOf(openings: Openings, ids: readonly NodeId[], from: number, to: number, kind: string): Opening {
  const ofLink = openings[from * ids.length + to]
  assert(ofLink !== undefined, 'both are seats')
  const known = ofLink.get(kind)
  if (known !== undefined) return known
  const text = `${ids[from]}>${ids[to]} ${kind} `
  const opening = { text, hash: hashText(text) }
  ofLink.set(kind, opening)
  return opening
}

/** Returns the hash under which attempts to send this message are counted. */
export function hashOfWhat(opening: Opening, about: string): number {
  return mix(opening.hash, hashOnce(about))
}

const FIRST = ' #1'

/** Builds a message id, and primes the cache so that an immediate `hashOnce` of the id is free. */
export function identity(opening: Opening, about: string, attempt: number): MessageId {
  const end = attempt === 1 ? FIRST : ` #${attempt}`
  const message = opening.text + about + end
  hashParts(message, opening.text, about, end)
  return message
}
