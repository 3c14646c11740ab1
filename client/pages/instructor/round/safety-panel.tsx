import type { RefObject } from 'preact'
import { useEffect, useRef, useState } from 'preact/hooks'
import { findNewest } from '#shared/analysis/incidents/ranking.ts'
import { isUnsafe } from '#shared/analysis/root-cause.ts'
import { describeIncident, incidentTitle } from '#shared/describe/incident.ts'
import { formatVerdict } from '#shared/describe/results.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { percentServed, requestCountOf } from '#shared/sim/model/availability.ts'
import { verdictOf } from '#shared/sim/model/results.ts'
import type { JudgedResult, RoundResult } from '#shared/sim/model/results.ts'
import type { SimMs } from '#shared/sim/model/types.ts'
import { IncidentSummary } from '../../../components/incident.tsx'
import { useWindowEvent } from '../../../components/hooks/use-window-event.ts'
import { Icon, InvariantStatus, InvariantStatusIcon } from '../../../components/index.ts'
import { VERDICT_ICONS } from '../../../components/verdict-icons.ts'
import { formatInvariantStatus } from '../../../model/cluster/format-metric.ts'
import type { InvariantStatusView } from '../../../model/cluster/instructor-model.ts'
import { texts as all } from '#text/instructor-view'
import { ComingFaults } from '../faults/coming-faults.tsx'
import { subscribeToClusters } from '../state/session.ts'
import type { ClusterProps } from '../state/session.ts'
import { FaultEffectList, listFaults } from './fault-effects.tsx'
import { classTimeMs } from '../../../room/class-time.ts'

const texts = all.safety

/**
 * Invariants that only a contested election exercises. They get their own note, because "not tested yet" would suggest
 * that no election took place.
 */
const NEEDS_RIVAL_CANDIDATES: ReadonlySet<string> = new Set(['one-vote', 'election-safety'])

export interface SafetyPanelProps extends ClusterProps {
  mission: Mission
  /** Whether another panel lies on top of this one. */
  isCovered: boolean
}

/** Shows the selected cluster's incident, its past and coming faults, its invariants and its availability. */
export function SafetyPanel({ session, lobby, cluster, mission, isCovered }: SafetyPanelProps) {
  subscribeToClusters(session)
  const nowMs = cluster.clock.at(classTimeMs())
  const { shownIncident, incidents } = cluster
  const newest = findNewest(mission, incidents)
  const faults = listFaults(cluster, nowMs)
  const panel = useRef<HTMLElement>(null)
  const hasMoreBelow = useHasMoreBelow(panel)
  const scrollDown = (): void => {
    // The button may be about to disappear.
    panel.current?.focus({ preventScroll: true })
    panel.current?.scrollBy(0, panel.current.clientHeight / 2)
  }
  const statuses = cluster
    .invariantStatuses(nowMs)
    .toSorted((a, b) => Number(b.status.state === 'broken') - Number(a.status.state === 'broken'))
  const isLiveness = ({ invariant }: InvariantStatusView): boolean =>
    mission.scoring.invariants[invariant]?.severity === 'liveness'
  /** Returns an invariant's status or, if its best incident is not the one on show, the way there. */
  const noteOf = (item: InvariantStatusView) => {
    const incident = incidents.find(other => other.invariants.includes(item.invariant))
    const isShown = incident?.id === shownIncident?.id
    // Among several incidents, the button of the one on show stays, so that it keeps the focus.
    if (incident === undefined || (isShown && incidents.length === 1)) return describeStatus(item, nowMs)
    return (
      <button
        type="button"
        class="link"
        aria-pressed={isShown}
        onClick={() => session.classView.value?.showIncident(cluster.cluster, incident)}
      >
        <span class="sr-only">{item.name}: </span>
        {isShown ? texts.states.violated : texts.states.seeWhy}
      </button>
    )
  }
  const list = (title: string, items: readonly InvariantStatusView[]) =>
    items.length > 0 && (
      <div role="group" aria-label={title}>
        <h3 class="frame-label">{title}</h3>
        {items.map(item => (
          <div key={item.invariant} data-invariant={item.invariant} title={item.description}>
            <InvariantStatus state={item.status.state} invariant={item.name} note={noteOf(item)} />
          </div>
        ))}
      </div>
    )
  return (
    <section
      class="frame-panel safety-panel"
      aria-label={texts.title({ cluster: cluster.name })}
      ref={panel}
      tabIndex={0}
      inert={isCovered}
    >
      <h2 class="frame-label">{texts.title({ cluster: cluster.name })}</h2>
      <Verdict result={cluster.result} />
      {shownIncident !== null && (
        <div class="live-incident" data-incident={shownIncident.id}>
          {shownIncident.violation && !isUnsafe(shownIncident.violation) && <p class="quiet">{texts.doesNotCount}</p>}
          <IncidentSummary account={describeIncident(shownIncident, mission)} />
        </div>
      )}
      {newest !== undefined && newest.id !== shownIncident?.id && (
        <button
          type="button"
          class="newest-incident"
          onClick={() => {
            // The button is about to disappear.
            panel.current?.focus({ preventScroll: true })
            session.classView.value?.showIncident(cluster.cluster, newest)
          }}
        >
          <span class="link">{texts.newest({ atMs: newest.decision.atMs })}</span> {incidentTitle(newest, mission)}
        </button>
      )}
      <FaultEffectList title={texts.faults} faults={faults.current} cluster={cluster} mission={mission} />
      <ComingFaults session={session} lobby={lobby} cluster={cluster} />
      {list(
        texts.invariants,
        statuses.filter(item => !isLiveness(item)),
      )}
      {list(texts.liveness, statuses.filter(isLiveness))}
      <FaultEffectList title={texts.earlierFaults} faults={faults.earlier} cluster={cluster} mission={mission} />
      <div class="safety-footer">
        {hasMoreBelow && (
          <button type="button" class="safety-more" onClick={scrollDown}>
            {texts.moreBelow} <Icon name="down" sizePx={14} />
          </button>
        )}
        <h3 class="frame-label">{texts.availability({ cluster: cluster.name })}</h3>
        <Availability result={cluster.result} />
      </div>
    </section>
  )
}

/** Returns whether the footer hides a part of the panel. Many systems show no scroll bar that would say so. */
function useHasMoreBelow(panel: RefObject<HTMLElement | null>): boolean {
  const [hasMore, setHasMore] = useState(false)
  function measure(): void {
    const element = panel.current
    if (element !== null) setHasMore(element.scrollHeight - element.scrollTop - element.clientHeight > 2)
  }
  // Any render may have changed the height of the contents.
  useEffect(measure)
  useWindowEvent('resize', measure)
  useEffect(() => {
    const element = panel.current
    element?.addEventListener('scroll', measure)
    return () => element?.removeEventListener('scroll', measure)
  }, [])
  return hasMore
}

/** Returns the icon that goes with `formatVerdict`. */
export const verdictIconOf = (result: JudgedResult) => VERDICT_ICONS[verdictOf(result)]

function Verdict({ result }: { result: RoundResult }) {
  return (
    <p class={result.safety.causes > 0 ? 'safety-verdict is-violated' : 'safety-verdict'}>
      <InvariantStatusIcon state={verdictIconOf(result)} sizePx={24} /> {formatVerdict(result)}
    </p>
  )
}

function describeStatus({ invariant, status }: InvariantStatusView, nowMs: SimMs): string {
  switch (status.state) {
    case 'kept':
      return texts.states.held
    case 'broken':
      return texts.states.violated
    case 'due':
      return formatInvariantStatus(status, nowMs)
    case 'untried':
      return NEEDS_RIVAL_CANDIDATES.has(invariant) ? texts.states.noRival : formatInvariantStatus(status, nowMs)
  }
}

function Availability({ result }: { result: RoundResult }) {
  const percent = percentServed(result.availability)
  if (percent === null) return <p class="quiet">{texts.noRequests}</p>
  return (
    <p class="safety-availability">
      <b>{percent}%</b> {texts.served({ served: result.availability.served, all: requestCountOf(result.availability) })}
      <i aria-hidden="true" style={{ backgroundSize: `${percent}% 100%` }} />
    </p>
  )
}
