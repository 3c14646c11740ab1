// The first screen of a replay that a debrief has opened: the chain of one cause, beside the screen of the node that
// decided.

import { describeBlame } from '#shared/describe/results.ts'
import { displayedRound } from '#shared/recording/format.ts'
import { formatClock } from '#shared/i18n/format.ts'
import type { NodeId } from '#shared/sim/model/types.ts'
import { texts as resultText } from '#text/results'
import { Button, SegmentedControl, TopBar } from '../../../components/index.ts'
import { decisionTimeOf } from '../../../model/replay/replay-start.ts'
import type { ReplayStart } from '../../../model/replay/replay-start.ts'
import { texts } from '#text/replay'
import { StudentScreen } from '../panels/student-screen.tsx'
import type { ReplayPageState } from './use-page.ts'

const SLIDER_STEP_MS = 100

interface OverviewProps {
  page: ReplayPageState
  cause: ReplayStart['cause']
  node: NodeId
}

/** Lists the steps of a chain. Each one that has a time moves the cursor there. */
function ChainSteps({ page: { cursor, round }, cause }: Omit<OverviewProps, 'node'>) {
  if (cause === null || cause.chain === null)
    return <p class="quiet">{round.causes.length === 0 ? texts.noViolation : texts.overview.notThisNode}</p>
  return (
    <>
      <h2>{describeBlame(cause.blame)}</h2>
      <ol>
        {cause.chain.map(({ atMs, sentence }, step) => {
          if (atMs === null) return <li class="quiet">{sentence}</li>
          const targetMs = step === 0 ? decisionTimeOf(cause) : atMs
          return (
            <li>
              <button type="button" aria-current={cursor.nowMs === targetMs} onClick={() => cursor.seek(targetMs)}>
                <span class="chain-step">
                  {resultText.chainSteps[step]} <time class="mono">{formatClock(atMs, 'm:ss')}</time>
                </span>
                {sentence}
              </button>
            </li>
          )
        })}
      </ol>
    </>
  )
}

export function ReplayOverview({ page, cause, node }: OverviewProps) {
  const { round, cursor } = page
  const { header } = round.replayed.recording
  const clock = formatClock(cursor.nowMs, 'm:ss')
  return (
    <div class="replay-overview">
      <TopBar
        left={
          <>
            <h1 class="replay-title">{texts.title}</h1>
            <span class="replay-name">
              {texts.which({ cluster: header.cluster, round: displayedRound(header), mission: round.mission.title })}
            </span>
          </>
        }
        right={
          <SegmentedControl
            label={texts.viewpoint}
            value={node}
            onChange={page.setSelectedNode}
            options={header.nodes.map(id => ({ value: id, label: id }))}
          />
        }
      />
      <main>
        <StudentScreen
          theme={page.theme}
          round={round}
          node={node}
          isStudent={header.settings.playedBy[header.nodes.indexOf(node)] === 'student'}
          player={cursor.player}
          playing={cursor.playing}
          nowMs={cursor.nowMs}
        />
        <div class="overview-playback">
          <Button kind="primary" icon={cursor.playing ? 'pause' : 'play'} onClick={cursor.toggle}>
            {cursor.playing ? texts.overview.pause : texts.overview.play}
          </Button>
          <input
            type="range"
            aria-label={texts.scrub.line}
            aria-valuetext={clock}
            max={round.endMs}
            step={SLIDER_STEP_MS}
            value={cursor.nowMs}
            onInput={event => cursor.seek(event.currentTarget.valueAsNumber)}
          />
          <time class="mono">{clock}</time>
        </div>
      </main>
      <aside aria-label={texts.overview.cause}>
        <ChainSteps page={page} cause={cause} />
        <div class="overview-further">
          <Button icon="fork" onClick={page.showWhatIf}>
            {texts.below.whatIf}
          </Button>
          <Button onClick={page.showDetails}>{texts.overview.details}</Button>
        </div>
      </aside>
    </div>
  )
}
