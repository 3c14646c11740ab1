// Compare screens on a student's laptop. During the question it shows only the student's own board at the cluster's
// split, and when each peer was last heard. The answer says who was cut off, and adds a board from the other side.

import { useMemo, useState } from 'preact/hooks'
import type { RoundTrace } from '#shared/analysis/round-trace.ts'
import type { ScreensPart } from '#shared/classroom/lesson/slides.ts'
import type { NodeScreen, RoundMoments } from '#shared/review/moments/moments.ts'
import { arrivalBeforeSplit, nodesAcross, silencesAt } from '#shared/review/moments/split.ts'
import type { Split } from '#shared/review/moments/split.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { NodeId } from '#shared/sim/model/types.ts'
import { COMPACT_BOARD, WIDE_BOARD } from '#shared/sim/model/view/board.ts'
import type { BoardContext } from '#shared/sim/model/view/play.ts'
import { texts } from '#text/compare-screens'
import { Button, SegmentedControl } from '../../components/controls.tsx'
import { useMediaQuery } from '../../components/hooks/use-media-query.ts'
import { NodeBoard, Pane } from '../../components/moment/panes.tsx'
import { CardText } from '../../components/moment/past-card.tsx'
import { replayFragment } from '../../model/replay/address.ts'
import { formatPlayer, withPlayerNames } from '../../model/student/player-names.ts'
import { StepReader } from '../../components/reader.tsx'
import './compare-screens.css'

/** Matches the screens on which a wide board's text would be too small. */
const COMPACT_QUERY = '(max-width: 63.25em), (max-height: 36em)'

interface CompareScreensProps {
  mission: Mission
  moments: RoundMoments
  trace: RoundTrace
  split: Split
  /** The student's node. */
  node: NodeId
  names: BoardContext['names']
  part: ScreensPart
  /** Goes on to the student's debrief. */
  onContinue(): void
  /** Opens the replay at the URL fragment `hash`. */
  onReplay(hash: string): void
}

/** A screen's card, with its age if it is older than the split. */
function Card({ mission, split, part, screen }: CompareScreensProps & { screen: NodeScreen }) {
  const sinceMs = arrivalBeforeSplit(split, screen)
  return (
    <div>
      <CardText mission={mission} screen={screen} />
      {sinceMs !== null && <p class="quiet">{texts.olderCard({ sinceMs, isRevealed: part === 'answer' })}</p>}
    </div>
  )
}

function Question(props: CompareScreensProps) {
  const { mission, moments, trace, split, node, names } = props
  const { atMs } = split
  const screen = useMemo(() => moments.screenAt(node, atMs), [moments, node, atMs])
  const size = useMediaQuery(COMPACT_QUERY) ? COMPACT_BOARD : WIDE_BOARD
  return (
    <>
      <section class="compare-own" aria-label={texts.own}>
        <NodeBoard mission={mission} screen={screen} viewer={{ isOwn: true, names }} size={size} />
        <Card {...props} screen={screen} />
        <ul class="compare-silences">
          {silencesAt(trace, node, atMs).map(({ peer, silenceMs }) => (
            <li key={peer}>{silenceMs === null ? texts.neverHeard({ peer }) : texts.lastHeard({ peer, silenceMs })}</li>
          ))}
        </ul>
      </section>
      <footer>
        <p>{texts.instruction}</p>
      </footer>
    </>
  )
}

function Answer(props: CompareScreensProps) {
  const { mission, moments, split, node, names, onContinue, onReplay } = props
  const { atMs, fromMs, leader } = split
  const across = nodesAcross(split, node)
  const [other = node, setOther] = useState(leader !== null && across.includes(leader) ? leader : across[0])
  const ownScreen = useMemo(() => moments.screenAt(node, atMs), [moments, node, atMs])
  const otherScreen = useMemo(() => moments.screenAt(other, atMs), [moments, other, atMs])
  const options = across.map(id => ({ value: id, label: id }))
  return (
    <>
      <div class="compare-panes">
        <Pane side="saw" heading={texts.own} footer={<Card {...props} screen={ownScreen} />}>
          <NodeBoard mission={mission} screen={ownScreen} viewer={{ isOwn: true, names }} />
        </Pane>
        <div class="compare-divider" />
        <Pane
          side="saw"
          heading={withPlayerNames(names, node, () => texts.other({ node: other }))}
          tools={
            across.length > 1 && (
              <SegmentedControl label={texts.otherNode} options={options} value={other} onChange={setOther} />
            )
          }
          footer={<Card {...props} screen={otherScreen} />}
        >
          <NodeBoard mission={mission} screen={otherScreen} viewer={{ isOwn: false, names }} />
        </Pane>
      </div>
      <footer>
        <Button kind="primary" iconAfter="right" onClick={onContinue}>
          {texts.continue}
        </Button>
        <p>
          {texts.began({ fromMs })} {leader !== null && withPlayerNames(names, node, () => texts.newLeader({ leader }))}
        </p>
        <Button icon="play" onClick={() => onReplay(replayFragment({ atMs: fromMs, node }))}>
          {texts.replay({ fromMs })}
        </Button>
      </footer>
    </>
  )
}

/** Says who was cut off from whom, from the point of view of a node's student. */
function describeSides({ minority, majority }: Split, node: NodeId, names: BoardContext['names']): string {
  // The format `nodes` would drop names from a long list, to fit a card.
  const othersIn = (side: readonly NodeId[]): string[] =>
    side.filter(other => other !== node).map(other => (names[other] ? formatPlayer(names[other], other) : other))
  const [few, many] = [othersIn(minority), othersIn(majority)]
  return minority.includes(node)
    ? texts.sides.minority({ count: few.length, others: few, majority: many })
    : texts.sides.others({ count: few.length, minority: few, majority: [texts.you, ...many] })
}

/** Shows the question or the answer of Compare screens. */
export function CompareScreens(props: CompareScreensProps) {
  const { split, node, names, part } = props
  const isQuestion = part === 'question'
  return (
    <div class="compare-screens" data-part={part} role="group" aria-label={texts.title}>
      <header>
        <h2>
          {isQuestion ? texts.title : texts.questionAt(split)}{' '}
          <em>{isQuestion ? texts.question : describeSides(split, node, names)}</em>
        </h2>
        {isQuestion && <p>{texts.sameInstant(split)}</p>}
      </header>
      {isQuestion ? <Question {...props} /> : <Answer {...props} />}
      <StepReader step={part} />
    </div>
  )
}
