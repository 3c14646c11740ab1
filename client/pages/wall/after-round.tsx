import { useLayoutEffect, useState } from 'preact/hooks'
import type { ComponentChildren, JSX } from 'preact'
import { texts } from '../../texts/reveal.ts'
import { useKeys } from '../../components/hooks/use-keys.ts'
import { allMissions } from '../../localized/all-missions.ts'
import { Mark } from '../../components/stage/brand.tsx'
import { HighlightPicture, describeHighlight } from './highlight.tsx'
import { Icon } from '../../components/icon.tsx'
import type { Par } from '#shared/report/par.ts'
import { ParAxis } from './par-axis.tsx'
import type { ProjectorView } from '#shared/wire/messages.ts'
import { RESULT_PARTS } from '#shared/classroom/session/shown.ts'
import type { ResultPart } from '#shared/classroom/session/shown.ts'
import { formatClock } from '#shared/i18n/format.ts'
import { highlightSteps } from '#shared/reveal/highlight.ts'
import { usePars } from '../../components/hooks/use-pars.ts'
import { useRecordings } from '../../components/hooks/use-recordings.ts'
import { useSteps } from '../../components/hooks/use-steps.ts'
import { findPosition } from '#shared/sim/model/shown/position.ts'
import { PositionEnd } from './position-end.tsx'

/** Label of the "next" button at each step: the question, its answer, then the results of each cluster. */
const NEXT = ['toAnswer', 'toClusters', 'toMoment'] as const
/** Presentation remotes send Page Up and Page Down. */
const STEPS: { readonly [key: string]: number } = { ' ': 1, ArrowRight: 1, PageDown: 1, ArrowLeft: -1, PageUp: -1 }

/**
 * The projector view after a round. `renderClusters` draws the last step, which is the only step if no recording can be
 * replayed.
 */
export function AfterRound({
  view,
  part,
  clusters,
}: {
  view: ProjectorView
  /** The step selected in the instructor view. The projector's own keys continue from there. */
  part: ResultPart | null
  clusters: (pars: ReadonlyMap<string, Par>, next: ComponentChildren) => JSX.Element
}) {
  const ids = view.clusters.flatMap(({ recording }) => recording ?? [])
  const mission = allMissions[view.mission]
  const position = findPosition(mission, view.position)
  const recordings = useRecordings(ids)
  const highlight = useSteps(
    () =>
      mission === undefined || recordings === null || position !== undefined
        ? null
        : highlightSteps(mission, recordings),
    [recordings],
  )
  const pars = usePars(ids)
  const [step, setStep] = useState(0)
  useLayoutEffect(() => {
    if (part !== null) setStep(RESULT_PARTS.indexOf(part))
  }, [part])
  const go = (by: number): void => setStep(at => (at + by + NEXT.length) % NEXT.length)
  useKeys(event => {
    const by = STEPS[event.key]
    // A focused button handles Space itself.
    if (by === undefined || (event.key === ' ' && event.target instanceof HTMLButtonElement)) return
    event.preventDefault()
    go(by)
  })
  const name = NEXT[step] ?? 'toAnswer'
  const next = (
    <button type="button" class="wall-next" onClick={() => go(1)}>
      {texts.projector[name]} <small>{texts.projector.space}</small>
    </button>
  )
  if (mission === undefined || recordings?.length === 0) return clusters(pars, null)
  if (name === 'toMoment') return clusters(pars, next)
  if (position !== undefined)
    return (
      <main class="wall wall-reveal">
        <header class="wall-head">
          <Mark sizePx={42} />
          <h1>{position.title}</h1>
        </header>
        <PositionEnd
          mission={mission}
          closing={position.closing}
          recordings={recordings}
          isAnswered={name !== 'toAnswer'}
        />
        <footer class="wall-foot">
          <Icon name="help" sizePx={34} />
          <b>{position.closing.question}</b>
          {next}
        </footer>
      </main>
    )
  const caption = highlight === null ? null : describeHighlight(highlight, mission)
  const results = view.clusters.flatMap(({ recording, score }) => {
    const par = pars.get(recording ?? '')
    return par === undefined || score === null ? [] : [{ earned: score.earned, par }]
  })
  return (
    <main class="wall wall-reveal">
      <header class="wall-head">
        <Mark sizePx={42} />
        <h1>{caption?.title ?? texts.lifting}</h1>
        {highlight !== null && <span>{texts.projector.at(formatClock(highlight.map.atMs, 'm:ss'))}</span>}
      </header>
      {caption?.promise !== undefined && <p class="wall-promise">{caption.promise}</p>}
      {highlight === null ? <div class="highlight" /> : <HighlightPicture highlight={highlight} mission={mission} />}
      {/* Show all results at once: their order of arrival would identify the clusters. */}
      <ParAxis count={ids.length} results={results.length < (recordings?.length ?? Infinity) ? [] : results} />
      <footer class="wall-foot">
        <Icon name={name === 'toAnswer' ? 'help' : 'eye'} sizePx={34} />
        <b role="status">{name === 'toAnswer' ? caption?.question : caption?.answer}</b>
        {next}
      </footer>
    </main>
  )
}
