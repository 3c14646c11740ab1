import type { ComponentChildren } from 'preact'
import { useLayoutEffect } from 'preact/hooks'
import { ErrorBoundary } from '../../components/error-boundary.tsx'
import { useLoaded } from '../../components/hooks/use-loaded.ts'
import { useWindowEvent } from '../../components/hooks/use-window-event.ts'
import type { ProjectionFollower } from '../../model/replay/projection.ts'
import type { ProjectorConnection } from '../../room/projector-connection.ts'

interface ReplayOrClassProps {
  follower: ProjectionFollower
  link: ProjectorConnection
  /** The class's own screen. */
  children: ComponentChildren
}

/** Shows the replay that another tab projects, until that ends or the lesson moves on. A vote only covers it. */
export function ReplayOrClass({ follower, link, children }: ReplayOrClassProps) {
  const followed = follower.visibleReplay.value
  const view = link.view.value
  const lessonStep = view && [view.round, view.phase, view.activeSlide?.sinceMs].join()
  const vote = view?.question?.n
  const isFollowing = followed !== null
  const leave = (): void => follower.leave()
  const module = useLoaded(
    () => (isFollowing ? import('../replay/projected.tsx').catch(() => void leave()) : undefined),
    [isFollowing],
  )
  // The first view of the class is no step of the lesson.
  const moveOn = (): void => follower.moveOn(link.view.peek()?.phase === 'round')
  useLayoutEffect(() => (lessonStep === null ? undefined : moveOn), [lessonStep])
  useLayoutEffect(() => void (follower.isCoveredByVote.value = vote !== undefined), [vote])
  useWindowEvent('pagehide', () => follower.close())
  if (followed === null || !module || view?.isBlank === true) return <>{children}</>
  return (
    <ErrorBoundary resetKey={followed.position.fragment}>
      <module.FollowedReplay {...followed} onFailed={leave}>
        {children}
      </module.FollowedReplay>
    </ErrorBoundary>
  )
}
