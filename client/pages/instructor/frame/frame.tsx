// The frame of the instructor view in every phase: a top bar, the page, the Advanced drawer and the bottom bar.

import type { ComponentChildren } from 'preact'
import { Button, TopBar, formatClassCode } from '../../../components/index.ts'
import { texts } from '#text/instructor-frame'
import { PublicLinkButton } from '../public-link/link-button.tsx'
import { missionName } from '../session/names.ts'
import { isAdvanced, toggleAdvanced } from '../state/advanced.ts'
import type { SessionProps } from '../state/session.ts'
import { BottomBar } from './bottom-bar.tsx'
import type { BottomBarProps } from './bottom-bar.tsx'
import { ProjectorMenu } from './projector-menu.tsx'
import { ErrorBoundary } from '../../../components/error-boundary.tsx'
import './frame.css'

interface FrameProps extends BottomBarProps {
  /** Replaces the mission, class code and number of students on the left of the top bar. */
  topLeft?: ComponentChildren
  /** Shown to the left of the Projector menu. */
  topRight?: ComponentChildren
  /** The contents of the drawer, which are mounted only while Advanced is on. A round has no drawer. */
  advanced?: ComponentChildren
  /** The page: one `main` element, which fills the space between the bars. */
  children: ComponentChildren
}

/** Surrounds the page of a phase with the bars, and binds the keys for the next step to `action`. */
export function InstructorFrame({ topLeft, topRight, advanced, children, ...bottomBar }: FrameProps) {
  const { session, lobby } = bottomBar
  return (
    <div class="frame">
      <TopBar
        tall
        offersSignOut={false}
        left={topLeft ?? <ClassSummary session={session} lobby={lobby} />}
        right={
          <>
            <ErrorBoundary>{topRight}</ErrorBoundary>
            <PublicLinkButton session={session} lobby={lobby} />
            <ProjectorMenu session={session} lobby={lobby} />
            <AdvancedSwitch />
          </>
        }
      />
      <ErrorBoundary>{children}</ErrorBoundary>
      {isAdvanced.value && advanced !== undefined && (
        <section class="frame-drawer" aria-label={texts.advanced}>
          <ErrorBoundary>{advanced}</ErrorBoundary>
        </section>
      )}
      <BottomBar {...bottomBar} />
    </div>
  )
}

function ClassSummary({ session, lobby }: SessionProps) {
  return (
    <>
      <b class="frame-mission">{missionName(lobby.shortLessonTopic ?? lobby.missionId)}</b>
      <span class="frame-code quiet">
        {texts.code} <b class="mono">{formatClassCode(lobby.code)}</b>
      </span>
      <Button
        kind="quiet"
        icon={lobby.admission === 'open' ? 'people' : 'lock'}
        opensDialog
        onClick={() => (session.sheet.value = 'people')}
      >
        {texts.students({ count: lobby.here })}
      </Button>
    </>
  )
}

function AdvancedSwitch() {
  return (
    <button type="button" class="frame-switch" role="switch" aria-checked={isAdvanced.value} onClick={toggleAdvanced}>
      {texts.advanced}
      <i aria-hidden="true" />
    </button>
  )
}
