import type { SurveyText } from '../questions.ts'

export const surveyText: SurveyText = {
  silence: {
    question: 'A lleva un minuto sin saber nada de B. ¿Qué sabe A?',
    options: [
      'B se ha caído.',
      'B se ha caído o va lento, pero no cuál de las dos.',
      'Solo que no ha llegado nada.',
      'Hay una partición: un B caído habría avisado.',
    ],
  },
  cap: {
    question: 'La red funciona. Según CAP, ¿a qué debe renunciar ahora una base de datos?',
    options: [
      'A algo de disponibilidad, si es consistente.',
      'A nada: no hay partición.',
      'A una de las tres, la que eligieron sus autores.',
      'CAP no se aplica a las bases de datos modernas.',
    ],
  },
  copies: {
    question:
      'Cada máquina tiene todos los datos, y cualquiera puede responder a una lectura. Añades máquinas. ¿Qué crece?',
    options: [
      'La cantidad de datos que cabe.',
      'El número de escrituras que se pueden atender.',
      'La protección contra un borrado por error.',
      'El número de lecturas que se pueden atender.',
    ],
  },
  lamport: {
    question: 'El evento x tiene reloj de Lamport 4, y el evento y tiene 7. ¿Qué se deduce?',
    options: ['x causó y.', 'y no causó x.', 'x fue antes en tiempo real.', 'Nada en absoluto.'],
  },
  stamps: {
    question:
      'Dos nodos escriben la misma clave. El almacén guarda la escritura con la marca de tiempo más tardía. ¿Qué puede pasar?',
    options: [
      'Nada malo, con cualquier reloj: más tarde es más nuevo.',
      'Nada malo, pero solo si los relojes se ajustan cada hora.',
      'Se pierde la escritura más nueva.',
      'El almacén avisa del conflicto.',
    ],
  },
  payment: {
    question: 'Pagas en una tienda en la web. La página dice «tiempo de espera agotado». ¿Has pagado?',
    options: [
      'Quizá: solo el banco lo sabe.',
      'No, ha fallado definitivamente.',
      'Sí, la orden se envió.',
      'Aún no, así que pulsar otra vez es seguro.',
    ],
  },
  lock: {
    question: 'A tiene un cerrojo por 20 s. Justo antes de escribir queda en pausa 45 s. ¿Qué protege el archivo?',
    options: [
      'El cerrojo, porque solo un nodo lo tiene.',
      'A mira la hora antes de escribir.',
      'A nota que está en pausa.',
      'El servidor de archivos rechaza el token viejo de A.',
    ],
  },
  tail: {
    question:
      'Cada uno de 100 servidores va lento una de cada 100 veces, de forma independiente. Una página necesita los 100. ¿Cuántas páginas van lentas?',
    options: ['1 de cada 100.', 'Unas 63 de cada 100.', 'Todas.', 'Casi ninguna: 99 son rápidos.'],
  },
}
