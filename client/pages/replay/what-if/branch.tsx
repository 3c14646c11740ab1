import { toSavedFork } from '#shared/fork/run.ts'
import { encodeRecording } from '#shared/recording/format.ts'
import type { FactNo, NodeId, SimMs } from '#shared/sim/model/types.ts'
import { Button } from '../../../components/index.ts'
import { saveFile } from '../../../link/storage/save-file.ts'
import type { Beside } from '../../../model/what-if/fork-view.ts'
import { factIndexAt } from '../../../model/replay/replay.ts'
import type { Round } from '../../../model/replay/replay.ts'
import { firstViolations, namesOf } from '../../../model/replay/side-by-side.ts'
import { texts as all } from '../../../texts/replay.ts'
import { FactList } from '../panels/fact-list.tsx'
import { formatClock } from '#shared/i18n/format.ts'

const texts = all.fork

export interface BranchPanelProps {
  round: Round
  /** The recording's file name. */
  name: string
  branch: Beside
  nowMs: SimMs
  index: FactNo
  node: NodeId | null
  playing: boolean
  onPick: (fact: FactNo) => void
  onSeek: (ms: SimMs) => void
  onParting: () => void
  onClose: () => void
}

/**
 * Lists the facts of two histories around the cursor. For a fork, also shows the divergence, the violations and the
 * decisions that were dropped.
 */
export function BranchPanel({
  round,
  name,
  branch,
  nowMs,
  index,
  node,
  playing,
  onPick,
  onSeek,
  onParting,
  onClose,
}: BranchPanelProps) {
  const { facts } = branch.round.replayed
  const parts = branch.firstDifference
  const { mission } = round
  const { fork } = branch
  // Among facts of the same millisecond, select the diverging one in the other list.
  const its = parts?.its ?? -1
  const itsIndex = facts[its]?.atMs === nowMs ? its : factIndexAt(facts, nowMs)
  return (
    <div class={fork === null ? 'replay-branch is-compared' : 'replay-branch'}>
      <FactList
        title={fork === null ? namesOf(round, branch.round)[0] : texts.original}
        parts={parts?.own ?? null}
        facts={round.replayed.facts}
        mission={mission}
        index={index}
        node={node}
        playing={playing}
        onPick={onPick}
      />
      <FactList
        title={branch.title}
        parts={parts?.its ?? null}
        facts={facts}
        mission={mission}
        index={itsIndex}
        node={node}
        playing={playing}
        onPick={fact => onSeek(facts[fact]?.atMs ?? nowMs)}
      />
      {fork !== null && (
        <section class="branch-words" aria-label={branch.title}>
          <div class="branch-keys">
            <Button icon="left" onClick={onClose}>
              {all.whatIf.close}
            </Button>
            <Button
              icon="save"
              onClick={() =>
                saveFile(
                  `${name.replace(/\.[a-z.]+$/, '')}-what-if.jsonl`,
                  [encodeRecording(toSavedFork(branch.round.replayed, fork.atMs, fork.label))],
                  'application/x-ndjson',
                )
              }
            >
              {texts.save}
            </Button>
          </div>
          <p>
            {parts === null ? (
              texts.never
            ) : (
              <button type="button" class="branch-part" title={texts.firstKey} onClick={onParting}>
                {texts.first(formatClock(parts.atMs))}
              </button>
            )}
          </p>
          <FirstViolations round={branch.round} name={null} onSeek={onSeek} />
          {fork.taken.length > 0 && (
            <p>
              {texts.taken(fork.taken.join(' '))} {texts.kept(fork.replayedCount)}
            </p>
          )}
          {fork.dropped.length > 0 && (
            <>
              <p>{texts.dropped(fork.dropped.length)}</p>
              <ul>
                {fork.dropped.map(({ node: id, atMs, did, cause, why }, at) => (
                  <li key={at}>
                    <time class="mono">{formatClock(atMs)}</time> {id}: {did}{' '}
                    <small>{cause === 'refused' ? why : texts.causes[cause]}</small>
                  </li>
                ))}
              </ul>
            </>
          )}
        </section>
      )}
    </div>
  )
}

/** Lists the first violation of each invariant, as links. `name` is the cluster's, or null for a fork. */
export function FirstViolations({
  round,
  name,
  onSeek,
}: {
  round: Round
  name: string | null
  onSeek: (ms: SimMs) => void
}) {
  const first = firstViolations(round)
  return (
    <section class="branch-breaches">
      <h3>{first.length === 0 ? texts.breaksNone(name) : texts.breaks(name)}</h3>
      <ul>
        {first.map(({ n, atMs, invariant, sentence }) => (
          <li key={n}>
            <button type="button" onClick={() => onSeek(atMs)}>
              <time class="mono">{formatClock(atMs)}</time> <b>{invariant}</b> {sentence}
            </button>
          </li>
        ))}
      </ul>
    </section>
  )
}
