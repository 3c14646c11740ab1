import { useRef } from 'preact/hooks'
import { faultLabel } from '#shared/describe/faults.ts'
import { encodePlan } from '#shared/chaos/plan.ts'
import { formatPlanError } from '#shared/describe/plan-errors.ts'
import type { PlanStep } from '#shared/sim/model/plan.ts'
import { Button, FaultChip } from '../../../components/index.ts'
import { faultIcon } from '../../../components/fault-icons.ts'
import type { BandEditControls, TimelineBand } from '../../../components/timeline/timeline.tsx'
import { Timeline } from '../../../components/timeline/timeline.tsx'
import type { ObservedCluster } from '../../../model/cluster/instructor-model.ts'
import { toStageFault } from '../../../model/cluster/stage-fault.ts'
import { buildPlanFromRound, MOVE_FAR_MS } from '../../../model/faults/plan-edit.ts'
import { texts } from '#text/instructor'
import { describeTarget, targetOf } from './fault-commands.ts'
import { downloadPlan } from './plans.ts'
import { requireRound, subscribeToClusters } from '../state/session.ts'
import type { ClusterProps, InstructorSession } from '../state/session.ts'
import { canUndo, describeCondition, upcomingSteps, moveStep, removeStep, undoPlanEdit } from './plan-draft.ts'
import { formatClock } from '#shared/i18n/format.ts'
import { invariantName } from '#shared/describe/invariant-name.ts'
import { texts as common } from '#text/common'
import { texts as instructorViewTexts } from '#text/instructor-view'
import { readPlan } from '../../../model/faults/read-plan.ts'
import { timelineTicks } from '../../../model/timeline-layout.ts'
import { describeEffectOf, describeFaultState } from '../../../model/cluster/fault-state.ts'
import { formatOffset } from '../../../model/cluster/format-metric.ts'
import { classTimeMs } from '../../../room/class-time.ts'

const t = texts.plans.edit

/** Rows of bands, the bars that represent faults on the timeline. */
const ROWS_MAX = 6
/** Maximum number of bands for faults that have started. Older ones are in the replay. */
const BANDS_MAX = 24
const VIOLATIONS_MAX = 40

/** Shows the past and planned faults of the selected cluster on a timeline, with controls to save and cancel them. */
export function FaultTimeline(props: ClusterProps) {
  const { session, lobby, cluster } = props
  subscribeToClusters(session)
  const nowMs = cluster.clock.at(classTimeMs())
  const { plans } = cluster
  const { mission, selectedStep } = requireRound(session)
  const sectionRef = useRef<HTMLElement>(null)
  const save = async (): Promise<void> => {
    const plan = buildPlanFromRound(
      texts.plans.savedTitle({ title: lobby.title, round: lobby.roundNumber, cluster: cluster.name }),
      mission.id,
      cluster.observer.faults,
      plans,
      nowMs,
      lobby.durationMs,
    )
    if (plan.steps.length === 0) return session.showNotice(texts.plans.nothing)
    const checked = await readPlan(encodePlan(plan))
    if (checked.ok) downloadPlan(plan)
    else session.showNotice(formatPlanError(checked.error))
  }
  const upcoming = upcomingSteps(props)
  const editing = selectedStep.value !== null || canUndo(session, cluster)
  // Focus the band at this index, else the previous band, else any remaining button, so that the focus is never lost.
  const focusStep = (index: number): void => {
    setTimeout(
      () =>
        [`[data-band="to come ${index}"]`, `[data-band="to come ${index - 1}"]`, '.plan-bar button', 'button']
          .reduce<HTMLElement | null>(
            (match, next) => match ?? sectionRef.current?.querySelector<HTMLElement>(next) ?? null,
            null,
          )
          ?.focus(),
      0,
    )
  }
  const editOf = (index: number): BandEditControls => ({
    isSelected: selectedStep.value === index,
    select: () => {
      selectedStep.value = selectedStep.value === index ? null : index
    },
    move: byMs => {
      const next = moveStep(props, index, byMs)
      selectedStep.value = next
      focusStep(next)
    },
    remove: () => {
      removeStep(props, index)
      focusStep(index)
    },
  })
  return (
    <section class="script" aria-label={texts.plans.script} ref={sectionRef}>
      <h2 class="frame-label">{texts.plans.script}</h2>
      <Timeline
        label={texts.plans.faultsOf({ cluster: cluster.name })}
        durationMs={lobby.durationMs}
        rowsMax={ROWS_MAX}
        cursorMs={nowMs}
        bands={[
          ...startedFaultBands(cluster, nowMs, lobby.durationMs),
          ...upcoming.flatMap(({ step, atMs }, index) =>
            bandOf(step, `to come ${index}`, atMs, lobby.durationMs, editOf(index)),
          ),
        ]}
        violations={cluster.observer.violations.slice(-VIOLATIONS_MAX).map(violation => ({
          atMs: violation.atMs,
          label: texts.plans.broke({
            invariant: invariantName(mission, violation.invariant),
            clock: formatClock(violation.atMs),
          }),
        }))}
        ticks={timelineTicks(lobby.durationMs).slice(1, -1)}
      />
      {editing && <PlanBar {...props} focusStep={focusStep} />}
      <Button icon="save" label={texts.plans.saveLong} onClick={() => void save()}>
        {texts.plans.save}
      </Button>
      {upcoming.length > 0 && (
        <Button icon="halt" onClick={() => void session.command({ kind: 'halt', cluster: targetOf(cluster) })}>
          {texts.plans.cancel({ where: describeTarget(session, cluster) })}
        </Button>
      )}
    </section>
  )
}

/** Returns the bands of faults that have started, each up to its actual or planned end. */
function startedFaultBands(cluster: ObservedCluster, nowMs: number, endMs: number): TimelineBand[] {
  return cluster.observer.faults
    .slice(-BANDS_MAX)
    .filter(fault => fault.startedMs <= nowMs)
    .map((fault): TimelineBand => ({
      key: `${fault.fact}`,
      label: toStageFault(fault, cluster.nodes).label,
      fromMs: fault.startedMs,
      toMs: Math.min(endMs, fault.endedMs ?? fault.endsAtMs ?? endMs),
      kind: 'ran',
      icon: faultIcon(fault.type),
    }))
}

/** Returns the band of a step that has not started, labelled with its condition if it has one. */
function bandOf(step: PlanStep, key: string, fromMs: number, endMs: number, edit: BandEditControls): TimelineBand[] {
  if (fromMs >= endMs) return []
  const conditionText = step.when === undefined ? '' : `, ${describeCondition(step.when)}`
  const durationMs = step.do === 'halt' ? 1_000 : (step.durationMs ?? Infinity)
  const band = { key, fromMs, toMs: Math.min(endMs, fromMs + durationMs), kind: 'planned', edit } as const
  if (step.do === 'halt') return [{ ...band, label: texts.plans.halt + conditionText }]
  return [{ ...band, icon: faultIcon(step.type), label: faultLabel(step) + conditionText }]
}

/** Toolbar that moves or removes the selected step of the fault plan, and undoes changes. */
function PlanBar({ focusStep, ...target }: ClusterProps & { focusStep: (stepIndex: number) => void }) {
  const { session, cluster } = target
  const { selectedStep, undoStack } = requireRound(session)
  const stepIndex = selectedStep.value
  const upcoming = stepIndex === null ? undefined : upcomingSteps(target)[stepIndex]
  const move = (index: number, byMs: number): void => {
    selectedStep.value = moveStep(target, index, byMs)
  }
  const close = (): void => {
    selectedStep.value = null
    undoStack.value = []
    focusStep(stepIndex ?? 0)
  }
  return (
    <div class="plan-bar" role="group" aria-label={t.label}>
      <p role="status">
        {upcoming === undefined || stepIndex === null ? (
          t.changed
        ) : (
          <>
            <b>
              {t.at({
                what: upcoming.step.do === 'halt' ? texts.plans.halt : faultLabel(upcoming.step),
                clock: formatClock(upcoming.atMs, 'm:ss'),
              })}
            </b>{' '}
            <span class="quiet">{t.description}</span>
          </>
        )}
      </p>
      {upcoming !== undefined && stepIndex !== null && (
        <>
          <Button icon="left" label={t.earlier} onClick={() => move(stepIndex, -MOVE_FAR_MS)} />
          <Button icon="right" label={t.later} onClick={() => move(stepIndex, MOVE_FAR_MS)} />
          <Button
            onClick={() => {
              removeStep(target, stepIndex)
              focusStep(stepIndex)
            }}
          >
            {t.remove}
          </Button>
        </>
      )}
      {canUndo(session, cluster) && (
        <Button
          icon="undo"
          onClick={() => {
            undoPlanEdit(target)
            focusStep(0)
          }}
        >
          {t.undo}
        </Button>
      )}
      <Button kind="quiet" icon="cross" label={common.close} onClick={close} />
    </div>
  )
}

/** Lists the active faults of the selected cluster with their measured effects. */
export function ActiveFaults({ session, cluster }: { session: InstructorSession; cluster: ObservedCluster }) {
  subscribeToClusters(session)
  const { observer, nodes } = cluster
  const atMs = cluster.clock.at(classTimeMs())
  const active = observer.faultsAt(atMs)
  return (
    <div class="active-faults">
      <h2 class="frame-label">{instructorViewTexts.faults.active({ count: active.length, cluster: cluster.name })}</h2>
      {active.map(fault => (
        <FaultChip
          key={fault.id}
          icon={faultIcon(fault.type)}
          title={toStageFault(fault, nodes).label}
          detail={[describeFaultState(fault, atMs, observer.skewMs), describeEffectOf(cluster, fault).counts]
            .filter(part => part !== null && part !== '')
            .join('; ')}
          secondsLeft={fault.endsAtMs === null ? null : (fault.endsAtMs - atMs) / 1_000}
          secondsTotal={fault.endsAtMs === null ? null : (fault.endsAtMs - fault.startedMs) / 1_000}
        />
      ))}
      <SkewedClocksNotice session={session} cluster={cluster} atMs={atMs} />
    </div>
  )
}

/** Offers to reset the clocks that remain skewed after all faults have ended. */
export function SkewedClocksNotice({
  session,
  cluster,
  atMs,
}: {
  session: Pick<InstructorSession, 'command'>
  cluster: ObservedCluster
  atMs: number
}) {
  const skewedNodes = cluster.nodes.filter(node => cluster.observer.skewMs(node, atMs) !== 0)
  if (skewedNodes.length === 0 || cluster.observer.faultsAt(atMs).length > 0) return null
  return (
    <div class="skewed-clocks">
      <p>
        {instructorViewTexts.faults.bent({
          clocks: skewedNodes.map(node => `${node} ${formatOffset(cluster.observer.skewMs(node, atMs))}`).join(', '),
        })}
      </p>
      <Button
        icon="clock"
        onClick={() => {
          void session.command({ kind: 'set-clocks', cluster: targetOf(cluster) })
        }}
      >
        {instructorViewTexts.faults.setClocks}
      </Button>
    </div>
  )
}
