import { useEffect, useRef, useState } from 'preact/hooks'
import { InvariantStatus } from '../../../components/index.ts'
import type {
  InvariantStatusView as InvariantStatusSeen,
  ObservedCluster,
} from '../../../model/cluster/instructor-model.ts'
import { isSafetyExercisedInAnyCluster, formatInvariantStatus } from '../../../model/cluster/format-status.ts'
import { playSound } from '../../../sound/index.ts'
import { texts as all } from '../../../texts/instructor-view.ts'
import { RunbookPanel } from '../lesson/runbook-panel.tsx'
import { subscribeToFacts, subscribeToTicks } from '../state/session.ts'
import type { SessionProps, InstructorSession } from '../state/session.ts'
import { CauseItem } from './cause-item.tsx'
import { WitnessPanel, witnessFactNumbers } from './witness.tsx'
import type { ClusterViolation } from './witness.tsx'

const texts = all.checker
/** Maximum number of causes shown at once. The debrief lists more. */
const FEED_ITEMS_MAX = 8

/**
 * Side panel with the invariant statuses of the selected cluster, the root causes in all clusters with their witnesses
 * (the logged events that demonstrate them), and the current entry of the instructor's runbook.
 */
export function InvariantsPanel({ session, lobby, cluster }: SessionProps & { cluster: ObservedCluster | null }) {
  const classView = session.classView.value
  subscribeToFacts(session)
  const [openItem, setOpenItem] = useState<ClusterViolation | null>(null)
  const panelRef = useRef<HTMLElement>(null)
  const feed = classView?.feed(FEED_ITEMS_MAX) ?? []
  const total = classView?.violationCount() ?? 0
  const mission = session.mission()
  const previousTotal = useRef(total)
  useEffect(() => {
    if (total > previousTotal.current) playSound('glass')
    previousTotal.current = total
  }, [total])
  const open = (item: ClusterViolation): void => {
    const index = classView?.clusters.findIndex(candidate => candidate.cluster === item.cluster) ?? -1
    if (index >= 0) session.selected.value = index
    setOpenItem(item)
  }
  const close = (): void => {
    const key = openItem === null ? '' : keyOf(openItem)
    setOpenItem(null)
    requestAnimationFrame(() => panelRef.current?.querySelector<HTMLElement>(`[data-violation="${key}"]`)?.focus())
  }
  return (
    <section class="instructor-view-judge" aria-label={texts.label} ref={panelRef}>
      <div class="judge-behind" inert={openItem !== null}>
        <h2 class="panel-head">
          {texts.on(cluster?.name ?? '')}
          <span>{texts.lit}</span>
        </h2>
        {cluster !== null && <InvariantList session={session} cluster={cluster} />}
        <div class="feed" aria-live="polite">
          <h2 class="panel-head">
            {texts.feed}
            <span>{total === 0 ? texts.feedAll : texts.feedOf(total)}</span>
          </h2>
          {feed.length === 0 && (
            <p class="quiet">
              {isSafetyExercisedInAnyCluster(classView?.clusters ?? []) ? texts.empty : texts.notExercised}
            </p>
          )}
          {mission !== null &&
            feed.map(item => (
              <CauseItem
                key={keyOf({ cluster: item.cluster, violation: item.cause.violations[0] ?? item.cause.effect })}
                item={item}
                mission={mission}
                renderLink={violation => {
                  const witnessed = { cluster: item.cluster, violation }
                  const factCount = witnessFactNumbers(violation).length
                  return (
                    factCount > 0 && (
                      <button
                        type="button"
                        class="link"
                        data-violation={keyOf(witnessed)}
                        onClick={() => open(witnessed)}
                      >
                        {texts.witness(factCount)}
                      </button>
                    )
                  )
                }}
              />
            ))}
        </div>
        <RunbookPanel session={session} lobby={lobby} cluster={cluster} />
      </div>
      {openItem !== null && <WitnessPanel key={keyOf(openItem)} session={session} item={openItem} onClose={close} />}
    </section>
  )
}

const keyOf = (item: ClusterViolation): string => `${item.cluster} ${item.violation.n}`

/**
 * Invariants that only a contested election exercises. They get their own note, because "not exercised" would suggest
 * that no election took place.
 */
const NEEDS_RIVAL_CANDIDATES: ReadonlySet<string> = new Set(['one-vote', 'election-safety'])

/** Lists the status of each invariant of a cluster, with a countdown for pending deadlines. */
function InvariantList({ session, cluster }: { session: InstructorSession; cluster: ObservedCluster }) {
  subscribeToTicks(session)
  subscribeToFacts(session)
  const nowMs = cluster.clock.at(performance.now())
  return (
    <div class="invariant-list">
      {cluster.invariantStatuses(nowMs).map(status => (
        <InvariantRow
          key={status.invariant}
          status={status}
          note={
            status.status.state === 'untried' && NEEDS_RIVAL_CANDIDATES.has(status.invariant)
              ? texts.noRival
              : formatInvariantStatus(status.status, nowMs)
          }
        />
      ))}
    </div>
  )
}

/** Shows an invariant's status. Expands to a plain-language description. */
function InvariantRow({ status, note }: { status: InvariantStatusSeen; note: string }) {
  return (
    <details class="invariant-status-row">
      <summary title={status.description}>
        <InvariantStatus state={status.status.state} invariant={status.invariant} note={note} />
      </summary>
      <p>{status.description}</p>
    </details>
  )
}
