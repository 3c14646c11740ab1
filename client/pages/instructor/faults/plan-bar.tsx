import { Button } from '../../../components/index.ts'
import type { LobbyView } from '../../../link/room/connection.ts'
import type { ObservedCluster } from '../../../model/cluster/instructor-model.ts'
import { MOVE_FAR_MS } from '../../../model/faults/plan-edit.ts'
import { texts as common } from '#text/common'
import { texts } from '#text/instructor'
import { canUndo, upcomingSteps, moveStep, removeStep, undoPlanEdit } from './plan-draft.ts'
import type { InstructorSession } from '../state/session.ts'
import { formatClock } from '#shared/i18n/format.ts'
import { requireRound } from '../state/session.ts'

const t = texts.plans.edit

/** Toolbar that moves or removes the selected step of the fault plan, and undoes changes. */
export function PlanBar({
  session,
  lobby,
  cluster,
  nameOf,
  focusStep,
}: {
  session: InstructorSession
  lobby: LobbyView
  cluster: ObservedCluster
  nameOf: (type: string) => string
  focusStep: (stepIndex: number) => void
}) {
  const { selectedStep, undoStack } = requireRound(session)
  const stepIndex = selectedStep.value
  const upcoming = stepIndex === null ? undefined : upcomingSteps(session, cluster, lobby.durationMs)[stepIndex]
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
                what: upcoming.step.do === 'halt' ? texts.plans.halt : nameOf(upcoming.step.type),
                clock: formatClock(upcoming.atMs, 'm:ss'),
              })}
            </b>{' '}
            <span class="quiet">{t.description}</span>
          </>
        )}
      </p>
      {upcoming !== undefined && stepIndex !== null && (
        <>
          <Button
            icon="left"
            label={t.earlier}
            onClick={() => {
              selectedStep.value = moveStep(session, lobby, cluster, stepIndex, -MOVE_FAR_MS)
            }}
          >
            {''}
          </Button>
          <Button
            icon="right"
            label={t.later}
            onClick={() => {
              selectedStep.value = moveStep(session, lobby, cluster, stepIndex, MOVE_FAR_MS)
            }}
          >
            {''}
          </Button>
          <Button
            onClick={() => {
              removeStep(session, lobby, cluster, stepIndex)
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
            undoPlanEdit(session, lobby, cluster)
            focusStep(0)
          }}
        >
          {t.undo}
        </Button>
      )}
      <Button kind="quiet" icon="cross" label={common.close} onClick={close}>
        {''}
      </Button>
    </div>
  )
}
