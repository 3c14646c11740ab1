import { Button } from '../../../components/index.ts'
import type { LobbyView } from '../../../link/room/connection.ts'
import type { ClusterSeen } from '../../../model/cluster/cockpit.ts'
import { MOVE_FAR_MS } from '../../../model/faults/plan-edit.ts'
import { texts as common } from '../../../texts/common.ts'
import { texts } from '../../../texts/host.ts'
import { canUndo, chosenStep, comingIn, forgetUndo, moveStep, removeStep, undoPlan } from './plan-draft.ts'
import type { Session } from '../state/session.ts'
import { formatClock } from '#shared/i18n/format.ts'

const t = texts.plans.edit

/** Toolbar that moves or removes the selected step of the fault plan, and undoes changes. */
export function PlanBar({
  session,
  lobby,
  cluster,
  nameOf,
  focusStep,
}: {
  session: Session
  lobby: LobbyView
  cluster: ClusterSeen
  nameOf: (type: string) => string
  focusStep: (place: number) => void
}) {
  const place = chosenStep.value
  const one = place === null ? undefined : comingIn(cluster, lobby.durationMs)[place]
  const close = (): void => {
    chosenStep.value = null
    forgetUndo()
    focusStep(place ?? 0)
  }
  return (
    <div class="script-loaded plan-bar" role="group" aria-label={t.label}>
      <p role="status">
        {one === undefined || place === null ? (
          t.changed
        ) : (
          <>
            <b>
              {t.at(one.step.do === 'halt' ? texts.plans.halt : nameOf(one.step.type), formatClock(one.atMs, 'm:ss'))}
            </b>{' '}
            <span class="quiet">{t.description}</span>
          </>
        )}
      </p>
      {one !== undefined && place !== null && (
        <>
          <Button
            icon="left"
            label={t.earlier}
            onClick={() => {
              chosenStep.value = moveStep(session, lobby, cluster, place, -MOVE_FAR_MS)
            }}
          >
            {''}
          </Button>
          <Button
            icon="right"
            label={t.later}
            onClick={() => {
              chosenStep.value = moveStep(session, lobby, cluster, place, MOVE_FAR_MS)
            }}
          >
            {''}
          </Button>
          <Button
            onClick={() => {
              removeStep(session, lobby, cluster, place)
              focusStep(place)
            }}
          >
            {t.remove}
          </Button>
        </>
      )}
      {canUndo(cluster) && (
        <Button
          icon="undo"
          onClick={() => {
            undoPlan(session, lobby, cluster)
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
