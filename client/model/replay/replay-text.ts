import { REPLAY_FACTS_MAX } from '#shared/recording/format.ts'
import { isVerified, versionsOf } from '#shared/recording/replay.ts'
import type { ReplayResult, RecordedAndCurrentVersions } from '#shared/recording/replay.ts'
import { texts } from '#text/replay'

/** Describes, for the top bar, whether the replay matches the recorded digest. */
export function describeDigest(
  replayed: Pick<ReplayResult, 'digest' | 'digestOk' | 'digestsCompared' | 'facts' | 'fromCache'>,
): string {
  const factCount = replayed.facts.length
  if (!replayed.digestOk) return texts.notRecorded({ digest: replayed.digest })
  if (replayed.digestsCompared === 0) return texts.unchecked({ digest: replayed.digest, facts: factCount })
  return replayed.fromCache
    ? texts.kept({ digest: replayed.digest, facts: factCount })
    : texts.same({ digest: replayed.digest, facts: factCount })
}

/** Describes the versions that made a recording, and those of this page. */
function describeVersions({ recorded, current }: RecordedAndCurrentVersions): {
  recordedWith: string
  current: string
} {
  return { recordedWith: texts.versions(recorded), current: texts.versions(current) }
}

/** Returns the reasons not to trust a replay; empty for an intact recording. */
export function replayWarnings(
  replayed: Pick<
    ReplayResult,
    | 'divergedAtFact'
    | 'digestOk'
    | 'digestsCompared'
    | 'damage'
    | 'version'
    | 'closed'
    | 'fromCache'
    | 'mission'
    | 'recording'
    | 'facts'
  >,
): string[] {
  // A replay that hits the fact limit stops before its last digests, although the recording is intact.
  if (replayed.facts.length >= REPLAY_FACTS_MAX && replayed.version === 'same') return [texts.full]
  const versions = describeVersions(versionsOf(replayed.mission, replayed.recording.header))
  return [
    replayed.divergedAtFact === null ? '' : texts.differs({ fact: replayed.divergedAtFact }),
    replayed.damage === null ? '' : texts.damaged({ damage: replayed.damage }),
    replayed.fromCache
      ? texts.fromCache(versions)
      : replayed.version === 'same' || isVerified(replayed)
        ? ''
        : texts.otherVersion(versions),
    replayed.closed || replayed.damage !== null ? '' : texts.unfinished,
  ].filter(warning => warning !== '')
}
