import { texts as spanish } from './es/boot.ts'
import { language } from './language.ts'

/** Error text for pages that cannot start or that fail. Both languages are bundled, because further loads may fail. */
export const english = {
  missingFeatures: (names: string): string => `This browser lacks what Netsplit needs: ${names}.`,
  supportedBrowsers: (chrome: number, firefox: number, safari: number): string =>
    `Take Chrome or Edge ${chrome}, Firefox ${firefox}, Safari ${safari}, or a newer one.`,
  failed:
    'Something on this page has failed. Load it anew: you keep your seat or your class. If it fails again, report this:',
  missing: 'A file of this page did not arrive. Check your network, then load the page anew.',
  reload: 'Load anew',
  close: 'Close',
}

export const texts = language === 'en' ? english : spanish
