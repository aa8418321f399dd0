// Messages of the settings page.
import { defineMessages } from '../frame/language.tsx';

export const messages = defineMessages({
  en: {
    title: 'Settings',
    model: 'Language model',
    ocr: 'OCR models',
    ocrHelp:
      'With the OCR models, minutebook reads scans much better, above all typescripts and photocopies. They are downloaded once from Hugging Face. Your documents are not sent anywhere.',
    download: (megabytes: number) => `Download the OCR models (${megabytes} MB)`,
    downloading: (done: number, all: number) => `Downloading the OCR models: ${done} of ${all} MB`,
    installed: 'The OCR models are installed.',
    askOperator: 'The OCR models are not installed. Ask the person who runs this server to download them.',
    scansWait: 'Your scans are waiting to be read.',
    decline: 'Read without the models',
    failed: 'The download failed.',
  },
  da: {
    title: 'Indstillinger',
    model: 'Sprogmodel',
    ocr: 'OCR-modeller',
    ocrHelp:
      'Med OCR-modellerne læser minutebook scanninger langt bedre, især maskinskrift og fotokopier. De hentes én gang fra Hugging Face. Dine dokumenter sendes ingen steder hen.',
    download: (megabytes: number) => `Hent OCR-modellerne (${megabytes} MB)`,
    downloading: (done: number, all: number) => `Henter OCR-modellerne: ${done} af ${all} MB`,
    installed: 'OCR-modellerne er installeret.',
    askOperator: 'OCR-modellerne er ikke installeret. Bed den, der driver serveren, om at hente dem.',
    scansWait: 'Dine scanninger venter på at blive læst.',
    decline: 'Læs uden modellerne',
    failed: 'Modellerne kunne ikke hentes.',
  },
});
