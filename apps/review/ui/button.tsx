// A button. Links get the same style from the class `button`.
import type { ComponentProps, ReactNode } from 'react';

interface ButtonProps extends ComponentProps<'button'> {
  readonly variant?: 'default' | 'primary' | 'quiet' | 'danger';
  readonly small?: boolean;
}

export function Button({ variant = 'default', small = false, className = '', ...rest }: ButtonProps): ReactNode {
  return <button type="button" className={`button ${variant} ${small ? 'small' : ''} ${className}`} {...rest} />;
}
