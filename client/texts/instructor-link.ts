import { language } from './language.ts'
import type { Translation } from './language.ts'

/** Text about saving and forgetting the key of a class. */
export const english = {
  save: 'Save your instructor link. You need it if this browser loses the key of the class.',
  saveForWork: 'Students have handed in work. Save your instructor link: without it you can lose access to the grades.',
  copy: 'Copy my link',
  download: 'Download my link',
  copied: 'Copied. Paste it somewhere safe and private.',
  downloaded: 'Downloaded. Keep the file private.',
  notCopied: 'The browser did not copy it. Download it instead.',
  file: (title: string, url: string): string =>
    `Netsplit instructor link for "${title}"\n\n${url}\n\nThis link gives full control of the class. Keep it private.\nIf the server gets another address, replace the part before /instructor.\n`,
  forget: 'Forget',
  forgetOne: (title: string): string => `Forget ${title} in this browser`,
  forgetDescription:
    'This removes the key of the class and its computed term results from this browser. The class stays on the server, and you need your instructor link to open it again.',
  forgetConfirm: 'Forget the key',
  cancel: 'Keep it',
}

export const texts: Translation<typeof english> =
  language === 'en' ? english : (await import('./es/instructor-link.ts')).texts
