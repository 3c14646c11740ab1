import { Button, ConnectionBadge, formatClassCode, Icon, QrCode, TopBar } from '../../../components/index.ts'
import { GradesLink, gradesPath } from '../../../components/class/grades-link.tsx'
import type { LobbyView } from '../../../link/room/connection.ts'
import { getPublicUrl, joinUrl, publicBaseUrls, stripProtocol } from '../../../link/api/origins.ts'
import { texts as directTexts } from '../../../texts/lesson-controls.ts'
import { texts } from '../../../texts/instructor.ts'
import type { InstructorSession } from '../state/session.ts'
import { pathTo } from '../../../link/page/paths.ts'
import { StorageWarning } from '../../../components/class/saved-class-list.tsx'
import { ClassLinkReminder } from './link-reminder.tsx'
import { Roster } from './roster.tsx'
import { ProjectorCards } from '../lesson/projector-cards.tsx'
import { RunbookList } from '../lesson/runbook-panel.tsx'
import { SessionPlansButton } from '../session/strip.tsx'
import { shouldAutoRunPlan } from '../faults/plans.ts'
import { describeFaultPlan, SetupForm } from '../setup/setup.tsx'
import { theme, toggleTheme } from '../state/theme.ts'
import { ruleCardAtLevel } from '#shared/missions/resolve-text.ts'
import { texts as voteTexts } from '../../../texts/vote.ts'
import { initialQuestion } from '../lesson/poll/initial-question.ts'
import { findStartPosition } from '#shared/sim/model/view/start-position.ts'
import { AddressNotice } from '../../../components/class/address-notice.tsx'

/** Maximum number of alternative addresses listed, in case the first is unreachable. */
const OTHER_ORIGINS_MAX = 2

/** Shows the join address, class code and QR code, large enough to project. */
function JoinPanel({ session }: { session: InstructorSession }) {
  const { code } = session
  const projectorKey = session.links.value?.projector
  const [primaryOrigin = getPublicUrl(), ...otherOrigins] = publicBaseUrls.value
  const [prefix, address, suffix] = texts.join.open(stripProtocol(primaryOrigin))
  const preflightUrl = `${stripProtocol(primaryOrigin)}/preflight`
  return (
    <section class="join-panel" aria-label={texts.join.label}>
      <StorageWarning />
      <AddressNotice use="class" />
      <p class="join-at">
        {prefix} <b class="mono">{address}</b> {suffix}
      </p>
      <p class="join-code mono" aria-label={texts.join.code([...code].join(' '))}>
        {formatClassCode(code)}
      </p>
      <QrCode text={joinUrl(code)} sizePx={216} label={texts.join.camera} />
      {projectorKey !== undefined && (
        <a
          class="button button-plain"
          href={pathTo(`/projector#${code}.${projectorKey}`)}
          target="_blank"
          rel="noreferrer"
        >
          <Icon name="expand" />
          <span>{directTexts.share.openProjector}</span>
        </a>
      )}
      {otherOrigins.length > 0 && (
        <p class="join-local" role="note">
          {texts.join.others(otherOrigins.slice(0, OTHER_ORIGINS_MAX).map(stripProtocol).join(', '))}
        </p>
      )}
      <p class="join-local">
        {texts.join.trouble}{' '}
        <a class="link" href={pathTo('/preflight')} target="_blank" rel="noopener">
          {preflightUrl}
        </a>
      </p>
    </section>
  )
}

/** Round-trip time above which the connection is shown as slow. */
const SLOW_RTT_MS = 400

/** Top bar between rounds. */
export function InstructorTopBar({ session, lobby }: { session: InstructorSession; lobby: LobbyView }) {
  const { link } = session
  const rttMs = link.rttMs.value
  return (
    <TopBar
      left={
        <>
          <SessionPlansButton session={session} />
          {lobby.phase !== 'debrief' && <b>{lobby.title}</b>}
          <span class="quiet">{lobby.round === 0 ? texts.bar.before : texts.bar.round(lobby.round)}</span>
          {lobby.phase === 'debrief' && (
            <span class="quiet">
              <span class="topbar-words">{texts.bar.code}</span> <b class="mono">{formatClassCode(lobby.code)}</b>
            </span>
          )}
        </>
      }
      right={
        <>
          <Button
            kind={session.question.value === null ? 'quiet' : 'plain'}
            icon="help"
            onClick={() => {
              initialQuestion.value = ''
              session.sheet.value = 'ask'
            }}
          >
            {session.question.value === null ? voteTexts.key : voteTexts.voteButton}
          </Button>
          {lobby.round > 0 && (
            <Button
              kind="quiet"
              icon="again"
              onClick={() => {
                session.sheet.value = 'rounds'
              }}
            >
              {texts.bar.rounds}
            </Button>
          )}
          <Button
            kind="quiet"
            icon="people"
            onClick={() => {
              session.sheet.value = 'people'
            }}
          >
            {directTexts.people.title}
          </Button>
          <Button
            kind="quiet"
            icon="eye"
            onClick={() => {
              session.sheet.value = 'share'
            }}
          >
            {directTexts.share.title}
          </Button>
          <GradesLink code={session.code} secret={session.secret} kind="button button-quiet" />
          <ConnectionBadge
            state={link.state.value !== 'live' ? 'gone' : (rttMs ?? 0) > SLOW_RTT_MS ? 'slow' : 'fine'}
            latencyMs={rttMs}
          />
          <Button kind="quiet" onClick={toggleTheme}>
            {theme.value === 'dark' ? texts.bar.light : texts.bar.dark}
          </Button>
          <Button
            kind="quiet"
            onClick={() => {
              session.sheet.value = 'end'
            }}
          >
            {texts.bar.close}
          </Button>
        </>
      }
    />
  )
}

/** Page for the lobby and briefing phases: join code, roster, and the setup or briefing of the next round. */
export function LobbyPage({ session, lobby }: { session: InstructorSession; lobby: LobbyView }) {
  return (
    <div class="instructor-lobby">
      <InstructorTopBar session={session} lobby={lobby} />
      <main>
        <JoinPanel session={session} />
        <Roster session={session} lobby={lobby}>
          {lobby.phase === 'briefing' && <RunbookList session={session} />}
          <ProjectorCards session={session} missionId={lobby.missionId} />
          {lobby.phase !== 'briefing' && (
            <p>
              <a
                class="link"
                href={gradesPath(session.code, session.secret, 'students')}
                target="_blank"
                rel="noreferrer"
              >
                {texts.lobby.classList}
              </a>
            </p>
          )}
          {session.links.value !== null && <ClassLinkReminder session={session} when="always" />}
        </Roster>
        {lobby.phase === 'briefing' ? (
          <Briefing session={session} lobby={lobby} />
        ) : (
          <section class="next" aria-label={texts.setup.title}>
            <h2>{texts.setup.title}</h2>
            <SetupForm session={session} lobby={lobby} />
            <Button
              kind="primary"
              iconAfter="right"
              onClick={() => {
                void session.command({ kind: 'brief' })
              }}
            >
              {texts.setup.brief}
            </Button>
            <p class="quiet">{texts.setup.briefDescription}</p>
          </section>
        )}
      </main>
    </div>
  )
}

/** Shows the briefing and rules that the students see, and the button that starts the round. */
function Briefing({ session, lobby }: { session: InstructorSession; lobby: LobbyView }) {
  const mission = session.mission()
  if (mission === null) return null
  const position = findStartPosition(mission, lobby.position)
  const { brief } = position ?? mission.lesson
  const backToSetup = (): void => {
    void session.command({
      kind: 'set-up',
      missionId: lobby.missionId,
      level: lobby.level,
      clusterSize: lobby.clusterSize,
      minutes: lobby.minutes,
      sameSeed: lobby.sameSeed,
      chosen: lobby.chosen,
      position: lobby.position,
    })
  }
  return (
    <section class="next" aria-label={texts.setup.briefing}>
      <div class="next-head">
        <h2>{(position ?? mission).title}</h2>
        <span class="quiet">{lobby.level}</span>
        <button type="button" class="link" onClick={backToSetup}>
          {texts.setup.change}
        </button>
      </div>
      <p>{brief}</p>
      <ol class="briefing-rules">
        {ruleCardAtLevel(mission, lobby.level).map(rule => (
          <li key={rule.strong}>
            <b>{rule.strong}</b> {rule.rest}
          </li>
        ))}
      </ol>
      <Button
        kind="primary"
        icon="play"
        onClick={() => {
          void session.command({ kind: 'start', chaos: shouldAutoRunPlan.value })
        }}
      >
        {texts.setup.start}
      </Button>
      <p class="quiet">{describeFaultPlan(session, lobby)}</p>
    </section>
  )
}
