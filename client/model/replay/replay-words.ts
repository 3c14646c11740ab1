import { faultTitle } from '../../localized/fact-words.ts'
import { isVouched, REPLAY_FACTS_MAX, versionsOf } from '#shared/recording/replay.ts'
import type { Replayed, Versions } from '#shared/recording/replay.ts'
import { texts } from '../../texts/replay.ts'

/** What a band of the scrubber says of a fault. */
export function bandWord(type: string): string {
  const words: { readonly [type: string]: string } = texts.bands
  return words[type] ?? faultTitle(type).toLowerCase()
}

/** Whether this is the history that was recorded, in a few words for the top bar. */
export function digestWords(
  replayed: Pick<Replayed, 'digest' | 'digestOk' | 'digestsCompared' | 'facts' | 'fromCache'>,
): string {
  const facts = replayed.facts.length
  if (!replayed.digestOk) return texts.notRecorded(replayed.digest)
  if (replayed.digestsCompared === 0) return texts.unchecked(replayed.digest, facts)
  return replayed.fromCache ? texts.kept(replayed.digest, facts) : texts.same(replayed.digest, facts)
}

/** By which versions a recording was made, and those of this page, in words. */
export function versionWords({ recorded, here }: Versions): [made: string, here: string] {
  return [texts.madeWith(recorded.simulation, recorded.mission), texts.madeWith(here.simulation, here.mission)]
}

/** What the viewer must be told before trusting what is shown; empty for a sound recording. */
export function warnings(
  replayed: Pick<
    Replayed,
    | 'divergedAtFact'
    | 'digestOk'
    | 'digestsCompared'
    | 'damage'
    | 'version'
    | 'closed'
    | 'fromCache'
    | 'recording'
    | 'facts'
  >,
): string[] {
  // A full replay stops before its last digests, though nothing is wrong with its recording.
  if (replayed.facts.length >= REPLAY_FACTS_MAX && replayed.version === 'same') return [texts.full]
  const versions = versionWords(versionsOf(replayed.recording.header))
  return [
    replayed.divergedAtFact === null ? '' : texts.differs(replayed.divergedAtFact),
    replayed.damage === null ? '' : texts.damaged(replayed.damage),
    replayed.fromCache
      ? texts.fromCache(...versions)
      : replayed.version === 'same' || isVouched(replayed)
        ? ''
        : texts.otherVersion(...versions),
    replayed.closed || replayed.damage !== null ? '' : texts.unfinished,
  ].filter(words => words !== '')
}
