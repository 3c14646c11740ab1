import type { RunningSession } from '#shared/classroom/session/plan.ts'
import { cueAt, cuePositionsFrom } from '#shared/lesson/sessions/cues.ts'
import { presetPlans } from '#shared/lesson/sessions/ready.ts'
import { Button } from '../../../components/index.ts'
import { pathTo } from '../../../link/page/paths.ts'
import { texts } from '../../../texts/session.ts'
import type { InRound, Session } from '../state/session.ts'
import { backMove, nextMove, skipVoteMove } from './lead.ts'
import { cueName, planNameAndLength, currentGuidance } from './names.ts'
import { SessionStrip, WhenLate } from './strip.tsx'
import type { Led } from './strip.tsx'

/** Footer between rounds: the steps of the session plan, what to skip if late, and the action bound to Space. */
export function SessionDock({ session, lobby, hasGuide }: InRound & { hasGuide: boolean }) {
  const running = session.running.value
  const next = nextMove({ session, lobby })
  const back = backMove({ session, lobby })
  const skip = skipVoteMove({ session, lobby })
  if (next === null) return lobby.phase === 'lobby' && lobby.round === 0 ? <Offer session={session} /> : null
  return (
    <footer class="session-dock">
      {running !== null && <SessionStrip session={session} lobby={lobby} />}
      {running !== null && hasGuide && <Guide session={session} lobby={lobby} running={running} />}
      <div class="session-keys">
        {running !== null && <WhenLate session={session} lobby={lobby} running={running} />}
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
        <NextKey label={next.label} onClick={next.run} />
      </div>
    </footer>
  )
}

function NextKey({ label, onClick }: { label: string; onClick(): void }) {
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
function Offer({ session }: { session: Session }) {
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
export function Guide({ session, running }: Led) {
  const { plan, at } = running
  const cue = cueAt(plan, at)
  if (cue === undefined) return null
  const { students, talkingPoints } = currentGuidance(running)
  return (
    <dl class="session-guide">
      <div class="session-wall">
        <dt>{texts.guide.projector}</dt>
        <dd>
          {cueName(plan, cue)} <OtherPages session={session} running={running} />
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
export function RoundGuide({ session }: { session: Session }) {
  const running = session.running.value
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

/** Links to the page that the current cue needs: the lab, or the replay of the cluster with the worst violation. */
function OtherPages({ session, running: { plan, at } }: { session: Session; running: RunningSession }) {
  const kind = cueAt(plan, at)?.kind
  const link = (path: string, label: string) => (
    <a class="link" href={pathTo(path)} target="_blank" rel="noopener">
      {label}
    </a>
  )
  if (kind === 'lab') return link('/lab', texts.presenter.openLab)
  if (kind !== 'replay') return null
  const worst = session.classView.value?.feed(1)[0]
  const recording = session.recordings.value?.recordings.find(({ cluster }) => cluster === (worst?.cluster ?? 0))
  return recording === undefined
    ? null
    : link(
        `/replay/${recording.id}${worst === undefined ? '' : `#breach=${worst.n}`}`,
        texts.presenter.openReplay(recording.name),
      )
}
