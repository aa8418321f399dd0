// The fields for the settings of the website.
import type { ReactNode } from 'react';
import type { SiteSettings } from '#operations/services/builds/settings.ts';
import { useMessages } from '../frame/language.tsx';
import { Button } from '../ui/button.tsx';
import { messages } from './messages.ts';

export function SiteFields({
  settings,
  onChange,
}: {
  readonly settings: SiteSettings;
  onChange(settings: SiteSettings): void;
}): ReactNode {
  const t = useMessages(messages).fields;
  const set = (name: keyof SiteSettings, value?: string | boolean): void =>
    onChange({ ...settings, [name]: value === '' ? undefined : value });
  const text = (
    name: 'title' | `${'base' | 'contact' | 'privacy' | 'accessibility'}Url`,
    placeholder = 'https://',
  ): ReactNode => (
    <label className="field">
      {t[name]}
      <input
        value={settings[name] ?? ''}
        placeholder={placeholder}
        onChange={({ target }) => set(name, target.value.trimStart())}
      />
    </label>
  );
  const check = (name: 'pdf' | 'people', isOn: boolean): ReactNode => (
    <label className="check">
      <input type="checkbox" checked={isOn} onChange={() => set(name, !isOn)} />
      {t[name]}
    </label>
  );
  const readLogo = (file?: File): void => {
    const reader = new FileReader();
    reader.onload = () => set('logo', String(reader.result).split(',')[1]);
    // The server refuses a much smaller one, with a message that names the limit.
    if (file) reader.readAsDataURL(file.slice(0, 2 ** 20));
  };
  return (
    <>
      {text('title', t.titleDefault)}
      <details>
        <summary>{t.more}</summary>
        <div className="stack">
          {text('contactUrl', '')}
          {text('privacyUrl')}
          {text('accessibilityUrl')}
          {text('baseUrl')}
          <label className="field">
            {t.locale}
            <select value={settings.locale ?? ''} onChange={({ target }) => set('locale', target.value)}>
              <option value="">{t.localeDefault}</option>
              <option value="da">Dansk</option>
              <option value="en">English</option>
            </select>
          </label>
          {settings.logo ? (
            <Button onClick={() => set('logo')}>{t.removeLogo}</Button>
          ) : (
            <label className="field">
              {t.logo}
              <input type="file" accept=".png,.jpg,.jpeg,.svg" onChange={({ target }) => readLogo(target.files?.[0])} />
            </label>
          )}
          {check('pdf', settings.pdf !== false)}
          {check('people', settings.people === true)}
        </div>
      </details>
    </>
  );
}
