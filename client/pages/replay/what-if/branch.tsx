import { describeBlame } from '#shared/describe/results.ts'
import { toSavedFork } from '#shared/fork/run.ts'
import { encodeRecording } from '#shared/recording/format.ts'
import type { FactNo, NodeId, SimMs } from '#shared/sim/model/types.ts'
import { texts as resultText } from '#text/results'
import { Button } from '../../../components/index.ts'
import { saveFile } from '../../../link/storage/save-file.ts'
import type { RoundComparison } from '../../../model/what-if/round-comparison.ts'
import { factIndexAt } from '../../../model/replay/replay.ts'
import type { ReplayRound } from '../../../model/replay/replay.ts'
import { CauseChain } from '../../../components/cause.tsx'
import { distinctClusterNames } from '../../../model/replay/side-by-side.ts'
import { texts as all } from '#text/replay'
import { FactList } from '../panels/fact-list.tsx'
import { formatClock } from '#shared/i18n/format.ts'

const texts = all.fork

export interface BranchPanelProps {
  round: ReplayRound
  /** The recording's file name. */
  name: string
  branch: RoundComparison
  nowMs: SimMs
  index: FactNo
  node: NodeId | null
  playing: boolean
  onPick: (fact: FactNo) => void
  onSeek: (ms: SimMs) => void
  onGoToDivergence: () => void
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
  onGoToDivergence,
  onClose,
}: BranchPanelProps) {
  const { facts } = branch.round.replayed
  const divergence = branch.firstDifference
  const { mission } = round
  const { fork } = branch
  // Among facts of the same millisecond, select the diverging one in the other list.
  const otherFact = divergence?.other ?? -1
  const otherIndex = facts[otherFact]?.atMs === nowMs ? otherFact : factIndexAt(facts, nowMs)
  return (
    <div class={fork === null ? 'replay-branch is-compared' : 'replay-branch'}>
      <FactList
        title={fork === null ? distinctClusterNames(round, branch.round)[0] : texts.original}
        divergingFact={divergence?.own ?? null}
        facts={round.replayed.facts}
        mission={mission}
        index={index}
        node={node}
        playing={playing}
        onPick={onPick}
      />
      <FactList
        title={branch.title}
        divergingFact={divergence?.other ?? null}
        facts={facts}
        mission={mission}
        index={otherIndex}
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
            {divergence === null ? (
              texts.never
            ) : (
              <button type="button" class="branch-part" title={texts.firstKey} onClick={onGoToDivergence}>
                {texts.first({ clock: formatClock(divergence.atMs) })}
              </button>
            )}
          </p>
          <RootCauses round={branch.round} name={null} onSeek={onSeek} />
          {fork.takenOverNodes.length > 0 && (
            <p>
              {texts.taken({ nodes: fork.takenOverNodes.join(' ') })} {texts.kept({ count: fork.replayedCount })}
            </p>
          )}
          {fork.dropped.length > 0 && (
            <>
              <p>{texts.dropped({ count: fork.dropped.length })}</p>
              <ul>
                {fork.dropped.map(({ node: id, atMs, actionLabel, cause, why }, position) => (
                  <li key={position}>
                    <time class="mono">{formatClock(atMs)}</time> {id}: {actionLabel}{' '}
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

/** Lists the root causes of a round's violations, as links. `name` is the cluster's, or null for a fork. */
export function RootCauses({
  round,
  name,
  onSeek,
}: {
  round: ReplayRound
  name: string | null
  onSeek: (ms: SimMs) => void
}) {
  const { causes, violations } = round
  return (
    <section class="branch-violations">
      <h3>{causes.length === 0 ? texts.breaksNone({ who: name }) : texts.breaks({ who: name })}</h3>
      <ul>
        {causes.map(cause => (
          <li key={cause.effect}>
            <button type="button" onClick={() => onSeek(cause.atMs)}>
              <time class="mono">{formatClock(cause.atMs, 'm:ss')}</time>{' '}
              <b>{violations[cause.effect]?.invariantName}</b> {describeBlame(cause.blame)}.{' '}
              {resultText.consequences({ violations: cause.violations.length })}.
            </button>
            {cause.chain !== null && <CauseChain chain={cause.chain} />}
          </li>
        ))}
      </ul>
    </section>
  )
}
