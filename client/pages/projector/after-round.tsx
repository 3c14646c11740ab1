import { useLayoutEffect, useState } from 'preact/hooks'
import type { ComponentChildren, JSX } from 'preact'
import { texts } from '../../texts/debrief.ts'
import { useShortcutKeys } from '../../components/hooks/use-keys.ts'
import { allMissions } from '../../localized/all-missions.ts'
import { Logo } from '../../components/stage/brand.tsx'
import { describeHighlight, HighlightPicture } from './highlight.tsx'
import { Icon } from '../../components/icon.tsx'
import type { Par } from '#shared/report/par.ts'
import type { ProjectorView } from '#shared/wire/messages.ts'
import { RESULT_PARTS } from '#shared/classroom/session/slides.ts'
import type { ResultPart } from '#shared/classroom/session/slides.ts'
import { formatClock } from '#shared/i18n/format.ts'
import { findHighlightInSteps } from '#shared/debrief/highlight.ts'
import { usePars } from '../../components/hooks/use-pars.ts'
import { useRecordings } from '../../components/hooks/use-recordings.ts'
import { useTimeSliced } from '../../components/hooks/use-time-sliced.ts'
import { findStartPosition } from '#shared/sim/model/view/start-position.ts'
import type { Recording } from '#shared/recording/format.ts'
import type { ClosingQuestion } from '#shared/sim/model/view/start-position.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { PositionPicture, usePositionOutcomes, VerdictCounts } from '../../components/position/closing.tsx'
import { readKey } from '../../model/read-key.ts'

/** Clusters closer than this percentage of the axis are stacked. */
const STACK_DISTANCE_PERCENT = 4

/**
 * Plots all clusters on one axis relative to the bots' score, without names or ranks. The dotted band is the range of
 * correct bots across seeds.
 */
function ParAxis({ count, results }: { count: number; results: readonly { earned: number; par: Par }[] }) {
  const differences = results.map(({ earned, par }) => earned - par.total).toSorted((a, b) => a - b)
  const meanOf = (edge: 'low' | 'high'): number =>
    results.reduce((sum, { par }) => sum + (par[edge] - par.total) / results.length, 0)
  const botRange = { low: Math.floor(meanOf('low')) - 0.5, high: Math.ceil(meanOf('high')) + 0.5 }
  const unit = Math.max(5, botRange.high - botRange.low)
  // One wrong answer can cost more than a whole round earns, so compress the axis far from zero.
  const scaled = (points: number): number => Math.asinh(points / unit)
  const min = scaled(Math.min(-unit, ...differences))
  const max = scaled(Math.max(unit, ...differences))
  const xOf = (points: number): number => 4 + (92 * (scaled(points) - min)) / (max - min)
  const columns: number[][] = []
  for (const points of differences) {
    const last = columns.at(-1)
    if (last !== undefined && xOf(points) - xOf(last[0] ?? 0) < STACK_DISTANCE_PERCENT) last.push(points)
    else columns.push([points])
  }
  const signed = (points: number): string => (points > 0 ? `+${points}` : String(points))
  return (
    <section class="par-axis">
      <h2>
        {texts.projector.against(count)}{' '}
        <span>{results.length === 0 ? texts.projector.parComes : texts.projector.luck}</span>
      </h2>
      <div role="img" aria-label={`${texts.projector.against(count)}: ${differences.map(signed).join(', ')}`}>
        <i class="par-luck" style={{ left: `${xOf(botRange.low)}%`, right: `${100 - xOf(botRange.high)}%` }} />
        <span class="par-column par-line" style={{ left: `${xOf(0)}%` }}>
          <b>{texts.projector.par}</b>
        </span>
        {columns.map(([points = 0, ...rest]) => (
          <span class="par-column" style={{ left: `${xOf(points)}%` }}>
            {[points, ...rest].map(() => (
              <svg class="par-cluster" viewBox="-24 -24 48 48">
                <circle r="24" fill="var(--stage)" />
                {[0, 1, 2, 3, 4].map(n => (
                  <circle cy="-15" r="6.5" transform={`rotate(${n * 72})`} />
                ))}
              </svg>
            ))}
            {Math.abs(xOf(points) - xOf(0)) >= STACK_DISTANCE_PERCENT && <b>{signed(points)}</b>}
          </span>
        ))}
      </div>
    </section>
  )
}

/**
 * Illustrates the closing question of a start position (a prepared situation that the round begins in): first the
 * picture alone, then with the answer and the clusters' outcomes.
 */
function PositionClosing({
  mission,
  closing,
  recordings,
  isAnswered,
}: {
  mission: Mission
  closing: ClosingQuestion
  recordings: readonly Recording[] | null
  isAnswered: boolean
}) {
  const endings = usePositionOutcomes(mission, closing, recordings)
  const soleEnding = isAnswered && endings?.length === 1 ? endings[0] : undefined
  return (
    <section class="closing projector-closing">
      <PositionPicture picture={closing.picture} lostFrom={soleEnding?.lostFrom} />
      {isAnswered && (
        <div class="closing-words" role="status">
          <p>{closing.answer}</p>
          {endings !== null && <VerdictCounts endings={endings} />}
        </div>
      )}
    </section>
  )
}

/** Label of the "next" button at each step: the question, its answer, then the results of each cluster. */
const NEXT_LABEL_KEYS = ['toAnswer', 'toClusters', 'toMoment'] as const
/** Presentation remotes send Page Up and Page Down. */
const KEY_DIRECTIONS: { readonly [key: string]: number } = {
  ' ': 1,
  ArrowRight: 1,
  PageDown: 1,
  ArrowLeft: -1,
  PageUp: -1,
}

/**
 * The projector view after a round. `renderClusters` draws the last step, which is the only step if no recording can be
 * replayed.
 */
export function ProjectorDebrief({
  view,
  part,
  renderClusters,
}: {
  view: ProjectorView
  /** The step selected in the instructor view. The projector's own keys continue from there. */
  part: ResultPart | null
  renderClusters: (pars: ReadonlyMap<string, Par>, nextButton: ComponentChildren) => JSX.Element
}) {
  const ids = view.clusters.flatMap(({ recording }) => recording ?? [])
  const mission = allMissions[view.mission]
  const position = findStartPosition(mission, view.position)
  const recordings = useRecordings(ids)
  const highlight = useTimeSliced(
    () =>
      mission === undefined || recordings === null || position !== undefined
        ? null
        : findHighlightInSteps(mission, recordings),
    [recordings],
  )
  const pars = usePars(ids)
  const [step, setStep] = useState(0)
  useLayoutEffect(() => {
    if (part !== null) setStep(RESULT_PARTS.indexOf(part))
  }, [part])
  const advance = (direction: number): void =>
    setStep(current => (current + direction + NEXT_LABEL_KEYS.length) % NEXT_LABEL_KEYS.length)
  useShortcutKeys(event => {
    const direction = KEY_DIRECTIONS[readKey(event)]
    // A focused button handles Space itself.
    if (direction === undefined || (readKey(event) === ' ' && event.target instanceof HTMLButtonElement)) return
    event.preventDefault()
    advance(direction)
  })
  const nextKey = NEXT_LABEL_KEYS[step] ?? 'toAnswer'
  const nextButton = (
    <button type="button" class="projector-next" onClick={() => advance(1)}>
      {texts.projector[nextKey]} <small>{texts.projector.space}</small>
    </button>
  )
  if (mission === undefined || recordings?.length === 0) return renderClusters(pars, null)
  if (nextKey === 'toMoment') return renderClusters(pars, nextButton)
  if (position !== undefined)
    return (
      <main class="projector projector-summary">
        <header class="projector-head">
          <Logo sizePx={42} />
          <h1>{position.title}</h1>
        </header>
        <PositionClosing
          mission={mission}
          closing={position.closing}
          recordings={recordings}
          isAnswered={nextKey !== 'toAnswer'}
        />
        <footer class="projector-foot">
          <Icon name="help" sizePx={34} />
          <b>{position.closing.question}</b>
          {nextButton}
        </footer>
      </main>
    )
  const caption = highlight === null ? null : describeHighlight(highlight, mission)
  const results = view.clusters.flatMap(({ recording, score }) => {
    const par = pars.get(recording ?? '')
    return par === undefined || score === null ? [] : [{ earned: score.earned, par }]
  })
  return (
    <main class="projector projector-summary">
      <header class="projector-head">
        <Logo sizePx={42} />
        <h1>{caption?.title ?? texts.lifting}</h1>
        {highlight !== null && <span>{texts.projector.at(formatClock(highlight.map.atMs, 'm:ss'))}</span>}
      </header>
      {caption?.invariantText !== undefined && <p class="projector-promise">{caption.invariantText}</p>}
      {highlight === null ? <div class="highlight" /> : <HighlightPicture highlight={highlight} mission={mission} />}
      {/* Show all results at once: their order of arrival would identify the clusters. */}
      <ParAxis count={ids.length} results={results.length < (recordings?.length ?? Infinity) ? [] : results} />
      <footer class="projector-foot">
        <Icon name={nextKey === 'toAnswer' ? 'help' : 'eye'} sizePx={34} />
        <b role="status">{nextKey === 'toAnswer' ? caption?.question : caption?.answer}</b>
        {nextButton}
      </footer>
    </main>
  )
}
