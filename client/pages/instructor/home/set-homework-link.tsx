import { texts } from '#text/class-home'
import { gradesPath } from '../../../components/class/grades-link.tsx'
import { NewTabLink } from '../../../components/index.ts'

/** Opens the form that sets homework, in a new tab. */
export function SetHomeworkLink({ code, secret, class: name }: { code: string; secret: string; class?: string }) {
  return (
    <NewTabLink class={name} href={gradesPath(code, secret, 'homework', 'new')}>
      {texts.setHomework}
    </NewTabLink>
  )
}
