import type { english } from '../instructor-link.ts'
import type { Translation } from '../language.ts'

export const texts: Translation<typeof english> = {
  save: 'Guarda tu enlace de docente. Lo necesitas si este navegador pierde la clave de la clase.',
  saveForWork: 'Ya hay entregas. Guarda tu enlace de docente: sin él puedes perder el acceso a las calificaciones.',
  copy: 'Copiar mi enlace',
  download: 'Descargar mi enlace',
  copied: 'Copiado. Pégalo en un lugar seguro y privado.',
  downloaded: 'Descargado. No compartas el archivo.',
  notCopied: 'El navegador no lo copió. Descárgalo.',
  file: (title, url) =>
    `Enlace de docente de Netsplit para «${title}»\n\n${url}\n\nEste enlace da el control total de la clase. No lo compartas.\nSi el servidor cambia de dirección, sustituye la parte anterior a /instructor.\n`,
  forget: 'Olvidar',
  forgetOne: title => `Olvidar ${title} en este navegador`,
  forgetDescription:
    'Esto quita de este navegador la clave de la clase y los resultados calculados del curso. La clase sigue en el servidor, y necesitas tu enlace de docente para abrirla otra vez.',
  forgetConfirm: 'Olvidar la clave',
  cancel: 'Conservarla',
}
