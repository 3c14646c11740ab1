import { texts } from '#text/class-home'
import { gradesPath } from '../../../components/class/grades-link.tsx'

/** Opens the form that sets homework, in a new tab. */
export function SetHomeworkLink({ code, secret, class: name }: { code: string; secret: string; class?: string }) {
  return (
    <a class={name} href={gradesPath(code, secret, 'homework', 'new')} target="_blank" rel="noreferrer">
      {texts.setHomework}
    </a>
  )
}
