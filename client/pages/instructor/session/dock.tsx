import type { RunningSession } from '#shared/classroom/session/plan.ts'
import { cueAt, cuePositionsFrom } from '#shared/lesson/sessions/cues.ts'
import { presetPlans } from '#shared/lesson/sessions/presets.ts'
import { Button } from '../../../components/index.ts'
import { pathTo } from '../../../link/page/paths.ts'
import { texts } from '../../../texts/session.ts'
import type { SessionProps, InstructorSession } from '../state/session.ts'
import { backAction, nextAction, skipVoteAction } from './navigation.ts'
import { cueName, planNameAndLength, currentGuidance } from './names.ts'
import { SessionStrip, ShortenControls } from './strip.tsx'
import type { RunningSessionProps } from './strip.tsx'

/** Footer between rounds: the steps of the session plan, what to skip if late, and the action bound to Space. */
export function SessionDock({ session, lobby, hasGuide }: SessionProps & { hasGuide: boolean }) {
  const running = session.runningPlan.value
  const next = nextAction({ session, lobby })
  const back = backAction({ session, lobby })
  const skip = skipVoteAction({ session, lobby })
  if (next === null) return lobby.phase === 'lobby' && lobby.round === 0 ? <ReadyPlansOffer session={session} /> : null
  return (
    <footer class="session-dock">
      {running !== null && <SessionStrip session={session} lobby={lobby} />}
      {running !== null && hasGuide && <StepGuide session={session} lobby={lobby} running={running} />}
      <div class="session-keys">
        {running !== null && <ShortenControls session={session} lobby={lobby} running={running} />}
        {back !== null && (
          <Button kind="quiet" icon="left" onClick={back.run}>
            {back.label}
          </Button>
        )}
        {skip !== null && (
          <Button kind="quiet" onClick={skip.run}>
            {skip.label}
          </Button>
        )}
        <NextButton label={next.label} onClick={next.run} />
      </div>
    </footer>
  )
}

function NextButton({ label, onClick }: { label: string; onClick(): void }) {
  return (
    <button type="button" class="key key-hot session-next" aria-keyshortcuts="Space" onClick={onClick}>
      <span class="key-cap" aria-hidden="true">
        {texts.next.key}
      </span>
      <span class="key-words">
        <small>{texts.next.label}</small> <b>{label}</b>
      </span>
    </button>
  )
}

/** Offers the built-in session plans to a class that has not started. */
function ReadyPlansOffer({ session }: { session: InstructorSession }) {
  return (
    <footer class="session-offer">
      <p>{texts.choose.offer}</p>
      {Object.values(presetPlans).map(plan => (
        <Button key={plan.ready} icon="play" onClick={() => void session.command({ kind: 'session', plan })}>
          {planNameAndLength(plan)}
        </Button>
      ))}
    </footer>
  )
}

/** Shows what is on the projector in this step, what the students do, and what to say. */
export function StepGuide({ session, running }: RunningSessionProps) {
  const { plan, at: position } = running
  const cue = cueAt(plan, position)
  if (cue === undefined) return null
  const { students, talkingPoints } = currentGuidance(running)
  return (
    <dl class="session-guide">
      <div class="session-projector">
        <dt>{texts.guide.projector}</dt>
        <dd>
          {cueName(plan, cue)} <CueLink session={session} running={running} />
        </dd>
      </div>
      {students !== '' && (
        <div>
          <dt>{texts.guide.students}</dt>
          <dd>{students}</dd>
        </div>
      )}
      {talkingPoints !== '' && (
        <div class="session-say">
          <dt>{cue.kind === 'card' ? texts.guide.afterCard : texts.guide.talkingPoint}</dt>
          <dd>{talkingPoints}</dd>
        </div>
      )}
    </dl>
  )
}

/** Shows what to say and what comes next during a round, when the dock is hidden. */
export function RoundGuide({ session }: { session: InstructorSession }) {
  const running = session.runningPlan.value
  if (running === null) return null
  const { talkingPoints } = currentGuidance(running)
  const [next] = cuePositionsFrom(running, running.at, 1)
  const cue = next && cueAt(running.plan, next)
  return (
    <>
      {talkingPoints !== '' && (
        <p class="session-round-say">
          <b>{texts.guide.talkingPoint}:</b> {talkingPoints}
        </p>
      )}
      {cue !== undefined && <p class="quiet">{texts.guide.afterRound(cueName(running.plan, cue))}</p>}
    </>
  )
}

/**
 * Links to the page that the current cue (the item of the session plan being shown) needs: the lab, or the replay of
 * the cluster with the worst violation.
 */
function CueLink({
  session,
  running: { plan, at: position },
}: {
  session: InstructorSession
  running: RunningSession
}) {
  const kind = cueAt(plan, position)?.kind
  const link = (path: string, label: string) => (
    <a class="link" href={pathTo(path)} target="_blank" rel="noopener">
      {label}
    </a>
  )
  if (kind === 'lab') return link('/lab', texts.presenter.openLab)
  if (kind !== 'replay') return null
  const first = session.classView.value?.feed(1)[0]
  const recording = session.recordings.value?.recordings.find(({ cluster }) => cluster === (first?.cluster ?? 0))
  return recording === undefined
    ? null
    : link(
        `/replay/${recording.id}${first === undefined ? '' : `#violation=${first.cause.effect.n}`}`,
        texts.presenter.openReplay(recording.name),
      )
}
