import { texts as spanish } from './es/boot.ts'
import { language } from './language.ts'

/** Error text for pages that cannot start or that fail. Both languages are bundled, because further loads may fail. */
export const english = {
  missingFeatures: (names: string): string => `This browser lacks what Netsplit needs: ${names}.`,
  supportedBrowsers: (chrome: number, firefox: number, safari: number): string =>
    `Use Chrome or Edge ${chrome}, Firefox ${firefox}, Safari ${safari}, or a newer one.`,
  failed:
    'Something on this page has failed. Reload it: you keep your seat or your class. If it fails again, report this:',
  reload: 'Reload',
  close: 'Close',
}

export const texts = language === 'en' ? english : spanish
