import type { VNode } from 'preact'
import { useEffect, useState } from 'preact/hooks'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { NodeId } from '#shared/sim/model/types.ts'
import { Button, LinkButton } from '../../components/controls.tsx'
import { addProgress, coachId, loadProgress } from '../../storage/progress.ts'
import { texts } from '#text/coach'
import type * as CoachModule from './coach.tsx'

/**
 * When the coach appears. `first-time` opens it by itself, unless this browser has finished or skipped it before.
 * `on-request` waits for its button, and `never` closes it.
 */
type CoachMode = 'first-time' | 'on-request' | 'never'

export interface CoachControl {
  /** Replaces the page while the coach is open. */
  screen: VNode | null
  /** Opens the coach. Null if the mission has not loaded. */
  open: (() => void) | null
  /** Records that the student does not want the coach. */
  skip: () => void
  isRepeat: boolean
  hasFailed: boolean
}

/**
 * Loads the coach of a mission when it is needed. A student without a seat is coached as A, in the first role.
 * Before a cooperative round with cards of its own, the coach is due again, without the lessons that the student knows.
 */
export function useCoach(
  mission: Mission | null,
  seat: { node: NodeId | undefined; role: string | undefined },
  mode: CoachMode,
  { isCooperative = false, isSelfPaced = false } = {},
): CoachControl {
  const role = seat.role ?? Object.keys(mission?.lesson.roles ?? {})[0]
  const basicId = mission === null ? null : coachId(mission.id, role)
  const hasCooperativeLessons = isCooperative && mission?.play.cooperativeCoach !== undefined
  const id = hasCooperativeLessons ? coachId(mission.id, 'cooperative') : basicId
  const [requestedId, setRequestedId] = useState<string | null>(null)
  // Storing that the coach was closed renders nothing by itself.
  const [closedIds, setClosedIds] = useState<readonly string[]>([])
  const [module, setModule] = useState<typeof CoachModule | 'failed' | null>(null)
  const wasClosed = (one: string | null): boolean =>
    one !== null && (closedIds.includes(one) || loadProgress().coached.includes(one))
  const isRepeat = wasClosed(id)
  const isOpen = id !== null && mode !== 'never' && (requestedId === id || (mode === 'first-time' && !isRepeat))
  useEffect(() => {
    if (!isOpen) return setRequestedId(null)
    // Do not chain `then` directly: Vite would move it inside its preload wrapper, whose rejection would be unhandled.
    const loading = import('./coach.tsx')
    loading.then(setModule, () => setModule('failed'))
  }, [isOpen])

  function close(): void {
    if (id === null || basicId === null) return
    addProgress({ coached: [basicId, id] })
    setClosedIds([...closedIds, basicId, id])
    setRequestedId(null)
  }

  function renderScreen(): VNode | null {
    if (!isOpen || mission === null || module === 'failed') return null
    if (module === null)
      return (
        <div class="play-screen">
          <p class="play-refused" role="status">
            {texts.loading}
          </p>
        </div>
      )
    const parts = { hasBasicLessons: isRepeat || !wasClosed(basicId), hasCooperativeLessons, isSelfPaced }
    return <module.Coach key={id} mission={mission} ownNode={seat.node ?? 'A'} role={role} {...parts} onDone={close} />
  }
  return {
    screen: renderScreen(),
    open: id === null ? null : () => setRequestedId(id),
    skip: close,
    isRepeat,
    hasFailed: module === 'failed',
  }
}

interface CoachButtonProps {
  coach: CoachControl
  canSkip?: boolean
  /** Whether the screen has another next step. */
  isSecondary?: boolean
}

/** Offers the coach to a student who waits in a class. */
export function CoachButton({ coach, canSkip = false, isSecondary = false }: CoachButtonProps) {
  const { open, skip, isRepeat, hasFailed } = coach
  if (open === null) return null
  return (
    <div class="practise">
      <Button kind={isRepeat || isSecondary ? 'plain' : 'primary'} icon="play" onClick={open}>
        {isRepeat ? texts.openAgain : texts.open}
      </Button>
      {canSkip && <LinkButton onClick={skip}>{texts.skip}</LinkButton>}
      <p role="status" class={hasFailed ? undefined : 'practise-note'}>
        {hasFailed ? texts.notLoaded : texts.note}
      </p>
    </div>
  )
}
