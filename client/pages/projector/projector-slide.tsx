import type { ProjectorView } from '#shared/wire/messages.ts'
import { formatClassCode } from '../../components/class/code-boxes.tsx'
import { useTick } from '../../components/hooks/use-tick.ts'
import { SlideBox, SlideView } from '../../components/slides/slide.tsx'
import type { SlideViewProps } from '../../components/slides/slide.tsx'
import { stripProtocol, getJoinBaseUrl } from '../../link/api/origins.ts'
import type { ProjectorConnection } from '../../link/room/projector-connection.ts'
import { texts } from '#text/slides'
import { AddressNotice } from '../../components/class/address-notice.tsx'

interface ProjectorSlideProps extends Pick<SlideViewProps, 'slide'> {
  view: ProjectorView
  link: ProjectorConnection
}

/** Shows a slide at full size, with the class code below it for latecomers. */
export function ProjectorSlide({
  slide,
  view: { title, code, activeSlide, homework = [] },
  link,
}: ProjectorSlideProps) {
  useTick(250)
  const elapsedMs = (): number => (activeSlide?.elapsedMs ?? 0) + performance.now() - link.readAtMs.peek()
  return (
    <main class="projector projector-slide" data-theme={slide.kind === 'blank' ? 'dark' : undefined}>
      <h1 class="sr-only">{title}</h1>
      <SlideBox>
        <SlideView
          slide={slide}
          code={code}
          homework={homework}
          elapsedMs={elapsedMs}
          submissionCount={activeSlide?.submissionCount ?? null}
        />
      </SlideBox>
      <p>
        {texts.join({ hostname: stripProtocol(getJoinBaseUrl()) })} <b class="mono">{formatClassCode(code)}</b>
      </p>
      {(slide.kind === 'code' || slide.kind === 'home') && (
        <AddressNotice use={slide.kind === 'home' ? 'later' : 'class'} />
      )}
    </main>
  )
}
