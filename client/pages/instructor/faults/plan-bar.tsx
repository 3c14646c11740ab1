import { Button } from '../../../components/index.ts'
import { MOVE_FAR_MS } from '../../../model/faults/plan-edit.ts'
import { texts as common } from '#text/common'
import { texts } from '#text/instructor'
import { canUndo, upcomingSteps, moveStep, removeStep, undoPlanEdit } from './plan-draft.ts'
import type { ClusterProps } from '../state/session.ts'
import { formatClock } from '#shared/i18n/format.ts'
import { faultTitle } from '#shared/describe/faults.ts'
import { requireRound } from '../state/session.ts'

const t = texts.plans.edit

/** Toolbar that moves or removes the selected step of the fault plan, and undoes changes. */
export function PlanBar({ focusStep, ...target }: ClusterProps & { focusStep: (stepIndex: number) => void }) {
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
                what: upcoming.step.do === 'halt' ? texts.plans.halt : faultTitle(upcoming.step.type),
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
