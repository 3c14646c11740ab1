import { AddressNotice } from '../../../components/class/address-notice.tsx'
import { copyText } from '../../../components/class/instructor-link.tsx'
import { StorageWarning } from '../../../components/class/saved-class-list.tsx'
import { Button, formatClassCode, QrCode, LinkButton } from '../../../components/index.ts'
import { getJoinBaseUrl, joinUrl, stripProtocol } from '../../../link/api/origins.ts'
import { Emphasis } from '../../../components/emphasis.tsx'
import { texts } from '#text/instructor'
import { BetweenRoundsDrawer } from '../between-rounds/drawer.tsx'
import { ClassMenu, ProjectorLink } from '../class/class-actions.tsx'
import { ClassLinkReminder } from '../class/link-reminder.tsx'
import { InstructorFrame } from '../frame/frame.tsx'
import { HomeButton } from '../home/home-switch.tsx'
import { currentGuidance } from '../session/names.ts'
import { useNavigation } from '../session/navigation.ts'
import type { InstructorSession, SessionProps } from '../state/session.ts'
import { ActivityPanel, RunningPlanPanel } from './activity-panel.tsx'
import { chosenPlan } from './activity.ts'
import { Seating } from './seating.tsx'
import { ErrorBoundary } from '../../../components/error-boundary.tsx'
import './lobby.css'

/** The page while students join: how to join, who is here, and what to run. */
export function LobbyPage({ session, lobby }: SessionProps) {
  const props = { session, lobby }
  const running = session.runningPlan.value
  const { next, back, played } = useNavigation(props)
  return (
    <InstructorFrame
      {...props}
      topLeft={<ClassMenu {...props}>{lobby.round === 0 && <HomeButton />}</ClassMenu>}
      topRight={lobby.round > 0 && <HomeButton />}
      advanced={<BetweenRoundsDrawer {...props} played={played} isInLobby />}
      previewedPlan={chosenPlan(lobby)}
      prompt={{
        kind: 'say',
        text:
          running && lobby.shortLessonTopic
            ? currentGuidance(running).talkingPoints
            : texts.lobby.say({ nodes: lobby.clusterSize }),
      }}
      action={next}
      back={back}
    >
      <main class="instructor-lobby">
        <h1 class="sr-only">{texts.lobby.title}</h1>
        <div class="lobby-class">
          <ErrorBoundary>
            <JoinPanel session={session} />
          </ErrorBoundary>
          <ErrorBoundary>
            <Roster {...props} />
          </ErrorBoundary>
        </div>
        <ErrorBoundary>
          {running === null ? <ActivityPanel {...props} /> : <RunningPlanPanel {...props} running={running} />}
        </ErrorBoundary>
      </main>
      {session.links.value !== null && <ClassLinkReminder session={session} when="has-work" />}
    </InstructorFrame>
  )
}

function JoinPanel({ session }: { session: InstructorSession }) {
  const { code } = session
  const copyLink = async (): Promise<void> => {
    if (await copyText(joinUrl(code))) session.showNotice(texts.join.copied)
    else session.sheet.value = 'share'
  }
  return (
    <section class="join-panel" aria-label={texts.join.label}>
      <QrCode text={joinUrl(code)} sizePx={164} label={texts.join.camera} />
      <div>
        <p class="join-at">
          <Emphasis text={texts.join.open({ hostname: stripProtocol(getJoinBaseUrl()) })} />
        </p>
        <p class="join-code mono" aria-label={texts.join.code({ chars: [...code].join(' ') })}>
          {formatClassCode(code)}
        </p>
        <div class="instructor-row">
          <ProjectorLink session={session} kind="light" />
          <Button onClick={() => void copyLink()}>{texts.join.copy}</Button>
          <Button kind="quiet" opensDialog onClick={() => (session.sheet.value = 'join-help')}>
            {texts.join.trouble}
          </Button>
        </div>
      </div>
      <StorageWarning />
      <AddressNotice use="class" />
    </section>
  )
}

function Roster({ session, lobby }: SessionProps) {
  const { admission = 'open' } = lobby
  const hint = lobby.here === 0 ? texts.lobby.empty : texts.lobby.bots
  return (
    <section class="roster" aria-label={texts.roster.label}>
      <header>
        <h2>{texts.roster.joined({ students: lobby.here })}</h2>
        <p>{admission === 'open' ? hint : texts.roster.admission[admission]}</p>
        <LinkButton opensDialog onClick={() => (session.sheet.value = 'people')}>
          {texts.roster.manage}
        </LinkButton>
      </header>
      <Seating session={session} lobby={lobby} />
    </section>
  )
}
