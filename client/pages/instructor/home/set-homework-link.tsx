import { texts } from '#text/class-home'
import { gradesPath } from '../../../components/class/grades-link.tsx'

/** Opens the form that sets homework, in a new tab. */
export function SetHomeworkLink({ code, secret }: { code: string; secret: string }) {
  return (
    <a class="button" href={gradesPath(code, secret, 'homework', 'new')} target="_blank" rel="noreferrer">
      {texts.setHomework}
    </a>
  )
}
